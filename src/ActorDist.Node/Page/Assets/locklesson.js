import { call, reasonOf } from './call.js';
import { demoPrefix } from './demokeys.js';
import { drawTile } from './lessonparts.js';
import { fencedWriteLabel, leaseSeconds, lockLabel, narrateLock } from './lockcaption.js';
import { h } from './render.js';

// The lesson on fencing: two clients, a lock, and a file that rejects a former holder.

/** @import { Bench, Lesson, Sides } from './lessonparts.js' */
/** @typedef {import('./lockcaption.js').Contender & { session: string, realToken: number }} Client */
/** @typedef {{ session: string, token: number }} Grant */

const key = `${demoPrefix}file`;
const staleToken = 412;
const beliefs = { idle: 'has no lock', waiting: 'waits', holding: 'holds the lock' };

/** @param {string} name @returns {Client} */
const newClient = name => ({ name, belief: 'idle', isStalled: false, hasWritten: false, session: '', realToken: 0 });

/** @implements {Lesson} */
export class LockLesson {
  title = 'A lock';
  legend = 'Each card shows that node’s answer to “who holds the lock?”';
  usesPartition = false;
  #ada = newClient('Ada');
  #bob = newClient('Bob');
  /** The real tokens of this round, in order. They have 16 digits, so the page shows their positions. @type {number[]} */
  #tokens = [];
  /** @type {Grant | undefined} */
  #holder;
  /** @type {{ value?: string, token?: number }} */
  #file = {};
  /** @type {Pick<import('./lockcaption.js').LockState, 'write' | 'failure'>} */
  #latest = {};
  /** Counts the starts and ends of presses. A read that overlaps one may be outdated. */
  #pressCount = 0;
  #bench;

  /** @param {Bench} bench */
  constructor(bench) { this.#bench = bench; }

  /** @param {Sides} sides */
  actions({ near, farWriter }) {
    const ada = this.#ada;
    const bob = this.#bob;
    /** @type {(id: string, label: string, isEnabled: boolean, act: () => Promise<string | void>) => import('./guide.js').Action} */
    const action = (id, label, isEnabled, act) => ({ id: `lock-${id}`, label, isEnabled, run: () => this.#run(label, act) });
    return [
      action('ada-locks', lockLabel(ada), ada.belief === 'idle', () => this.#lock(ada, near)),
      action('ada-writes', fencedWriteLabel(ada), ada.realToken > 0, () => this.#write(ada, near)),
      action('stall', 'Stall Ada', ada.belief === 'holding' && !ada.isStalled, async () => this.#stall()),
      action('bob-locks', lockLabel(bob), bob.belief === 'idle', () => this.#lock(bob, farWriter)),
      action('bob-writes', fencedWriteLabel(bob), bob.realToken > 0, () => this.#write(bob, farWriter)),
      action('reset', 'Start again', true, () => this.#reset(near)),
    ];
  }

  /** @param {Sides} sides */
  narrate({ cutOff }) {
    if (cutOff.length > 0) return { fact: `${cutOff.join(', ')} cannot reach a majority, which a lock needs`, next: 'Heal' };
    return narrateLock({ ada: this.#ada, bob: this.#bob, holder: this.#nameOf(this.#holder), ...this.#latest });
  }

  /** @param {Sides} sides */
  clients({ near, farWriter }) {
    return [{ ...this.#ada, node: near }, { ...this.#bob, node: farWriter }].map(({ name, node, isStalled, belief, token }) =>
      ({ name, node, isSilent: isStalled || belief === 'idle', text: isStalled ? 'stalled' : describeBelief(belief, token) }));
  }

  /** @param {string} node */
  async readCard(node) {
    const { status, body } = await call('GET', `${this.#recipes(node)}/lock/${key}`);
    if (status === 0) return undefined;
    if (status >= 500) return ['no majority'];
    const holder = this.#nameOf(body.state?.holders[0]);
    return [holder ? `held by ${holder}` : 'free'];
  }

  /** A stalled client neither renews its session nor hears of a grant. @param {Sides} sides */
  async refresh({ near }) {
    const pressCount = this.#pressCount;
    const awake = [this.#ada, this.#bob].filter(({ session, isStalled }) => session && !isStalled);
    const sessions = awake.map(({ session }) => session);
    const [renewal, lock, file] = await Promise.all([
      sessions.length > 0 ? call('POST', `${this.#recipes(near)}/sessions/renew`, { sessions }) : undefined,
      call('GET', `${this.#recipes(near)}/lock/${key}`),
      call('GET', `${this.#recipes(near)}/fenced/${key}`),
    ]);
    if (pressCount !== this.#pressCount) return;
    if (lock.outcome === 'done') this.#holder = lock.body.state.holders[0];
    if (file.outcome === 'done') this.#file = file.body.state;
    for (const client of awake) {
      if (renewal?.body.lost?.includes(client.session)) this.#loseSession(client);
      else if (client.session === this.#holder?.session) this.#grant(client, this.#holder.token);
    }
  }

  drawPanel() {
    const { value, token = 0 } = this.#file;
    const isCurrent = this.#tokens.includes(token);
    const tiles = [this.#ada, this.#bob].map(client => {
      const isWrong = client.belief === 'holding' && this.#holder?.session !== client.session;
      const note = client.token === undefined ? 'No token yet.' : `Fencing token ${client.token}.`;
      const title = client.isStalled ? `${client.name} (stalled)` : client.name;
      const id = `lock-${client.name.toLowerCase()}`;
      if (isWrong) return drawTile({ id, title, value: 'lost the lock', note: `${note} Does not know it yet.`, look: 'warn' });
      return drawTile({ id, title, value: beliefs[client.belief], note, look: client.belief === 'holding' ? 'good' : undefined });
    });
    const note = isCurrent ? `Rejects every token below ${this.#numberOf(token)}.` : 'It has seen no token of this round.';
    const look = this.#latest.write?.outcome === 'fenced' ? 'good' : undefined;
    return [
      h('div', { class: 'tiles' }, tiles),
      h('div', { class: 'tiles' }, drawTile({ id: 'lock-file', title: 'The file', value: isCurrent ? `“${value}”` : '–', note, look })),
      h('p', { class: 'quiet' }, 'Real tokens are larger numbers. This page counts them from 1, in the same order.'),
    ];
  }

  /** @param {string} node */
  #recipes(node) { return `${this.#bench.baseOf(node)}/v1/recipes`; }

  /** @param {number} token */
  #numberOf(token) { return this.#tokens.indexOf(token) + 1; }

  /** @param {Grant} [grant] */
  #nameOf(grant) {
    return grant && ([this.#ada, this.#bob].find(({ session }) => session === grant.session)?.name ?? 'another client');
  }

  /** @param {string} label @param {() => Promise<string | void>} act resolves to the reason of a failure */
  async #run(label, act) {
    this.#latest = {};
    this.#pressCount++;
    const reason = await act();
    this.#pressCount++;
    if (!reason) return;
    this.#latest = { failure: { label, reason } };
    this.#bench.log('failed', `${label}: ${reason}`, 'failed');
  }

  /** @param {Client} client @param {string} node */
  async #lock(client, node) {
    if (!client.session) {
      const opened = await call('POST', `${this.#recipes(node)}/sessions`, { leaseMs: leaseSeconds * 1000, owner: client.name });
      if (opened.outcome !== 'done') return reasonOf(opened);
      client.session = opened.body.session;
    }
    const reply = await call('POST', `${this.#recipes(node)}/lock/${key}/acquire`, { session: client.session });
    if (reply.outcome !== 'done') return reasonOf(reply);
    if (reply.body.token) return this.#grant(client, reply.body.token);
    client.belief = 'waiting';
    this.#bench.log('waits', `${client.name} asks for the lock, which is taken`, 'pending');
  }

  /** @param {Client} client @param {number} token */
  #grant(client, token) {
    this.#holder = { session: client.session, token };
    if (client.realToken === token) return;
    this.#tokens.push(token);
    Object.assign(client, { belief: 'holding', realToken: token, token: this.#numberOf(token), hasWritten: false });
    this.#bench.log('granted', `${client.name} gets the lock with token ${client.token}`, 'done');
  }

  /** @param {Client} client */
  #loseSession(client) {
    client.session = '';
    client.belief = 'idle';
    this.#bench.log('expired', `${client.name} learns that the lease has run out`, 'failed');
  }

  #stall() {
    this.#ada.isStalled = true;
    this.#bench.log('stalled', 'Ada stops renewing her lease', 'unknown');
  }

  /** @param {Client} client @param {string} node */
  async #write(client, node) {
    const { name, token = 0, realToken } = client;
    const wasHolder = this.#holder?.session === client.session;
    const value = `written by ${name}`;
    const reply = await call('POST', `${this.#recipes(node)}/fenced/${key}/put`, { token: realToken, value });
    const isFenced = reply.status === staleToken;
    if (reply.outcome !== 'done' && !isFenced) return reasonOf(reply);
    client.isStalled = false;
    client.hasWritten = !isFenced;
    if (!isFenced) this.#file = { value, token: realToken };
    this.#latest = { write: { name, token, outcome: isFenced ? 'fenced' : 'accepted', wasHolder } };
    this.#bench.log('write', `the file ${isFenced ? 'rejects' : 'accepts'} ${name}’s write with token ${token}`, reply.outcome);
  }

  /** A session that cannot be closed ends with its lease. @param {string} node */
  async #reset(node) {
    const sessions = [this.#bob, this.#ada].map(({ session }) => session).filter(Boolean);
    this.#ada = newClient('Ada');
    this.#bob = newClient('Bob');
    this.#tokens = [];
    for (const session of sessions) await call('DELETE', `${this.#recipes(node)}/sessions/${session}`);
  }
}

/** @param {Client['belief']} belief @param {number} [token] */
const describeBelief = (belief, token) => (belief === 'holding' ? `token ${token}` : beliefs[belief]);
