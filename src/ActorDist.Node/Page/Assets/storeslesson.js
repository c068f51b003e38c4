import { callUntilAnswered, isUnanswered, reasonOf } from './call.js';
import { demoPrefix } from './demokeys.js';
import { drawTile, readCopy } from './lessonparts.js';
import { h } from './render.js';
import { StaleReads, versionIn } from './stalereads.js';
import { describeStoreAnswer, readLabel, writeLabel, narrateStores } from './storescaption.js';

// The lesson on consistency and availability: each operation goes to a register and to an object of the quorum store.

/** @import { Bench, Lesson, Sides } from './lessonparts.js' */
/** @import { StoreAnswer, StoreOperation } from './storescaption.js' */

const key = `${demoPrefix}color`;
const colors = ['red', 'green', 'blue', 'yellow', 'purple', 'orange', 'pink', 'brown'];
const storeNames = { register: 'register', quorum: 'quorum store' };
const titles = { register: 'Register (consistent)', quorum: 'Quorum store (available)' };
const rules = { register: 'Every read and write needs a majority.', quorum: 'With r = 1 and w = 1, any one replica may answer.' };
const stores = /** @type {const} */ (['register', 'quorum']);

/** @implements {Lesson} */
export class StoresLesson {
  title = 'Two stores';
  legend = 'Each card shows that node’s own copies. Equal copies share a colour.';
  usesPartition = true;
  /** @type {StoreOperation | undefined} */
  #last;
  #color = -1;
  #staleReads = { register: new StaleReads(), quorum: new StaleReads() };
  #bench;

  /** @param {Bench} bench */
  constructor(bench) { this.#bench = bench; }

  /** @param {Sides} sides */
  actions(sides) {
    const { near, far, farWriter } = sides;
    const actions = [
      { id: 'stores-write', label: writeLabel(near), isEnabled: true, run: () => this.#run('write', near, sides) },
      { id: 'stores-read', label: readLabel(far), isEnabled: true, run: () => this.#run('read', far, sides) },
    ];
    if (farWriter === near) return actions;
    return [...actions, { id: 'stores-write-far', label: writeLabel(far), isEnabled: true, run: () => this.#run('write', far, sides) }];
  }

  /** @param {Sides} sides */
  narrate(sides) { return narrateStores(this.#last, sides); }

  clients() {
    const last = this.#last;
    return last ? [{ name: 'client', text: last.kind === 'read' ? 'read' : `write ${last.value}`, node: last.node }] : [];
  }

  /** @param {string} node */
  async readCard(node) {
    const base = this.#bench.baseOf(node);
    const [register, quorum] = await Promise.all([readCopy(base, 'register', key), readCopy(base, 'quorum', `lww/${key}`)]);
    if (register === undefined || quorum === undefined) return undefined;
    return [`register: ${register || '–'}`, `quorum: ${quorum || '–'}`];
  }

  drawPanel() {
    return [h('div', { class: 'tiles' }, stores.map(store =>
      drawTile({ id: `answer-${store}`, title: titles[store], ...summarize(this.#last, store) })))];
  }

  /** @param {StoreOperation['kind']} kind @param {string} node @param {Sides} sides */
  async #run(kind, node, { cutOff, replicas }) {
    const value = kind === 'write' ? colors[++this.#color % colors.length] : undefined;
    /** @type {StoreOperation} */
    const operation = { kind, node, value, cutOff };
    this.#last = operation;
    // With a copy on every replica, the lesson works at any node of a larger cluster.
    const quorums = new URLSearchParams({ n: String(replicas.length), [kind === 'read' ? 'r' : 'w']: '1', sloppy: 'on' });
    if (kind === 'write') quorums.set('return-body', 'true');
    const paths = { register: `registers/${key}`, quorum: `quorum/lww/${key}?${quorums}` };
    await Promise.all(stores.map(async store => {
      const answer = await this.#send(store, `${this.#bench.baseOf(node)}/v1/${paths[store]}`, value);
      operation[store] = answer;
      const text = `${node}: the ${storeNames[store]} ${describeStoreAnswer(operation, answer)}`;
      this.#bench.log(kind, text, answer.isStale ? 'unknown' : answer.outcome);
    }));
  }

  /** @param {typeof stores[number]} store @param {string} url @param {string} [written] @returns {Promise<StoreAnswer>} */
  async #send(store, url, written) {
    const began = performance.now();
    const isRead = written === undefined;
    // The quorum store gives the time of a write only in JSON.
    const headers = { Accept: store === 'quorum' ? 'application/json' : '*/*' };
    const reply = await callUntilAnswered(isRead ? 'GET' : 'PUT', url, written, headers);
    const ms = performance.now() - began;
    const isMissing = isRead && reply.status === 404;
    if (reply.outcome !== 'done' && !isMissing) {
      return { outcome: reply.outcome, reason: reasonOf(reply), isSilent: isUnanswered(reply), ms };
    }
    const version = versionIn[store](reply);
    if (!isRead) {
      this.#staleReads[store].acknowledge(version);
      return { outcome: 'done', value: written, ms };
    }
    return { outcome: 'done', value: version.value, isStale: this.#staleReads[store].isStale(version), ms };
  }
}

/** @param {StoreOperation | undefined} operation @param {typeof stores[number]} store */
function summarize(operation, store) {
  const rule = rules[store];
  const answer = operation?.[store];
  if (!operation) return { value: '–', note: rule };
  if (!answer) return { value: 'waiting …', note: rule };
  const took = answer.ms < 1000 ? `${Math.round(answer.ms)} ms` : `${(answer.ms / 1000).toFixed(1)} s`;
  if (answer.isSilent) return { value: 'no answer', note: `The client gave up after ${took}.`, look: 'warn' };
  if (answer.outcome === 'unknown') return { value: '? unknown', note: `After ${took}, ${answer.reason}.`, look: 'warn' };
  if (answer.outcome === 'failed') return { value: '✕ refused', note: `After ${took}, ${answer.reason}.`, look: 'bad' };
  const value = answer.value ?? 'no value';
  if (answer.isStale) return { value: `${value} (stale)`, note: `Read in ${took}, but a later write was acknowledged.`, look: 'warn' };
  const mayBeStale = store === 'quorum' && operation.kind === 'read' && answer.isStale === undefined;
  if (mayBeStale) return { value, note: `Read in ${took} from one replica, which may have missed a write.` };
  return { value, note: `${operation.kind === 'read' ? 'Read' : 'Written'} in ${took}. ${rule}`, look: 'good' };
}
