import { askForToken, noteSignedIn, request } from './access.js';
import { Stream } from './stream.js';

// Follows the cluster through one node at a time: polls its overview and reads a stream of its own. When the node dies another one is
// asked, which goes on with the stream where this one ended.

const pollInterval = 1000;
// Every node reports about every other: of many nodes only what is not as usual is asked for.
const many = 40;
// A dead node is not waited for long; where none answers in time, the way or the browser may be slow.
const [firstProbeTimeout, lastProbeTimeout] = [1000, 8000];
// A stream that ends as soon as it begins is not asked for without a pause.
const retryPause = 500;
const loopback = /^(localhost|127\..*|\[::1\])$/;

export class Connection {
  base = '';
  node = '';
  /** Whether the last request for the overview got no answer. */
  isUnanswered = false;
  /** Every node's address so far. A node that is cut off forgets the others when it loses its membership. */
  #doors = new Map();
  #source = null;
  #openedAt = -Infinity;
  #failing = false;
  #needsToken = false;
  #model;
  #feed;
  #tell;
  #pinned;

  /**
   * @param model what is known of the cluster
   * @param feed the stream: `path` where it goes on, `attach(source)` to read it, and where it may be refused for good, `refusal(base)`,
   * which gives the reason
   * @param tell called with a state (connecting, here, elsewhere, lost) and a sentence when the connection changes
   * @param pinned the address of the only node to use, or '' to start with the page's own and fail over
   */
  constructor(model, feed, tell, pinned = '') {
    this.base = this.#pinned = pinned;
    this.#model = model;
    this.#feed = feed;
    this.#tell = tell;
  }

  get isElsewhere() { return this.base !== this.#pinned; }

  get isLost() { return this.#failing; }

  get isSilent() { return !this.#failing && !this.#source.isAlive; }

  start() {
    this.reopen();
    this.#poll();
  }

  /** Reads the stream anew, from where its path says. */
  reopen() {
    this.#source?.close();
    this.#openedAt = performance.now();
    const source = this.#source = new Stream((this.base || location.origin) + this.#feed.path);
    this.#feed.attach(source);
    source.onerror = () => { if (source === this.#source && !this.#needsToken) this.#fail(); };
  }

  async get(path, options = {}) {
    return await request(this.base + path, { signal: AbortSignal.timeout(5000), ...options });
  }

  async #poll() {
    for (;;) {
      const { base } = this;
      const overview = await this.#overview();
      // The stream has meanwhile moved to another node.
      if (base !== this.base) continue;
      this.isUnanswered = !overview && !this.#needsToken;
      if (overview) {
        for (const { node, http } of overview.doors) this.#doors.set(node, `${location.protocol}//${http}`);
        if (this.#needsToken) noteSignedIn();
        this.node = overview.selfNode;
        if (this.#model.takeOverview(overview, performance.now()) || this.#needsToken) this.reopen();
        this.#needsToken = false;
        if (!this.#failing) this.#say();
        if (this.isElsewhere) await this.#returnHome();
      } else if (overview === null) {
        // The search must not stop the polling, because the lab answers for the overview even without a node.
        this.#fail();
      }
      await new Promise(done => setTimeout(done, pollInterval));
    }
  }

  /** What the node tells; null where it does not answer, undefined if it is alive but slow or requires a token. */
  async #overview() {
    try {
      const peers = this.#model.nodes.size > many ? '?peers=unusual' : '';
      const answer = await request(`${this.base}/cluster/overview${peers}`, { signal: AbortSignal.timeout(3000), cache: 'no-store' });
      if (answer.status === 401) {
        this.#needsToken = true;
        this.#source.close();
        this.#tell('connecting', 'Signing in …');
        askForToken(this.base);
        return undefined;
      }
      return answer.ok ? await answer.json() : null;
    } catch (error) {
      return error.name === 'TimeoutError' && this.#source.isAlive ? undefined : null;
    }
  }

  async #fail() {
    if (this.#failing) return;
    this.#failing = true;
    this.#source?.close();
    const refusal = await this.#feed.refusal?.(this.base);
    if (refusal) {
      this.#tell('lost', refusal);
      return;
    }
    const lost = this.node || 'the node';
    this.#tell('lost', `${lost} does not answer. Looking for another node …`);
    if (performance.now() - this.#openedAt < retryPause) await new Promise(done => setTimeout(done, retryPause));
    for (let timeout = firstProbeTimeout; ; timeout = Math.min(2 * timeout, lastProbeTimeout)) {
      const base = await this.#findNode(timeout);
      if (base !== null) {
        this.base = isOwn(base) ? this.#pinned : base;
        this.reopen();
        this.#failing = false;
        return;
      }
      await new Promise(done => setTimeout(done, retryPause));
    }
  }

  /** The present node if it answers, or else the first other one that does. Null if none does. */
  async #findNode(timeout) {
    if (await answers(this.base, timeout)) return this.base;
    // The lab is the only way to its nodes.
    const doors = this.#model.processes || this.#pinned ? []
      : [...this.#doors].filter(([name]) => name !== this.node).map(([, base]) => base);
    const others = this.isElsewhere ? [...doors, ''] : doors;
    return await Promise.any(others.map(async base => (await answers(base, timeout) ? base : Promise.reject(base)))).catch(() => null);
  }

  /** The buttons work again once the page's own node is back. */
  async #returnHome() {
    const isUp = [...this.#model.doors].some(([name, http]) => isOwn(`${location.protocol}//${http}`) && this.#model.nodes.get(name)?.state === 'up');
    if (!isUp || !await answers('', firstProbeTimeout)) return;
    this.base = '';
    this.reopen();
  }

  #say() {
    if (this.isElsewhere) {
      this.#tell('elsewhere', `This node does not answer. Switched to ${this.node} at ${this.base.split('//')[1]}.`);
    } else {
      this.#tell('here', `Connected to ${this.node}.`);
    }
  }
}

/** A node on this machine has several names, and announces one of them. */
function isOwn(base) {
  const [own, other] = [location, new URL(base || location.origin)];
  return own.origin === other.origin || own.port === other.port && [own, other].every(({ hostname }) => loopback.test(hostname));
}

async function answers(base, timeout) {
  try {
    return (await fetch(`${base}/alive`, { signal: AbortSignal.timeout(timeout), cache: 'no-store' })).ok;
  } catch {
    return false;
  }
}
