import { callUntilAnswered, reasonOf } from './call.js';
import { demoPrefix } from './demokeys.js';
import { drawTile, readCopy } from './lessonparts.js';
import { h } from './render.js';
import { newKeyHeader } from './retries.js';
import { amount, describeTransfer, moveLabel, narrateTransfer, openLabel } from './transfercaption.js';

// The lesson on transactions: a transfer between two registers, with an idempotency key.

/** @import { Bench, Lesson, Sides } from './lessonparts.js' */
/** @import { Balances, TransferAttempt } from './transfercaption.js' */

const checking = `${demoPrefix}checking`;
const savings = `${demoPrefix}savings`;
const opening = 100;
const transfer = {
  compare: [{ key: checking, op: '>=', value: String(amount) }],
  success: [{ increment: checking, delta: -amount }, { increment: savings, delta: amount }],
};

/** @implements {Lesson} */
export class TransferLesson {
  title = 'A transfer';
  legend = 'Each card shows that node’s own copies. A value counts once a majority has it.';
  usesPartition = true;
  /** @type {Balances | null | undefined} */
  #balances;
  /** The number of reads so far. Only the latest may set the balances. */
  #reads = 0;
  /** @type {TransferAttempt | undefined} */
  #last;
  /** @type {Record<string, string>} */
  #key = {};
  #bench;

  /** @param {Bench} bench */
  constructor(bench) { this.#bench = bench; }

  /** @param {Sides} sides */
  actions(sides) {
    return [
      { id: 'transfer-open', label: openLabel, isEnabled: true, run: () => this.#open(sides) },
      { id: 'transfer-move', label: moveLabel, isEnabled: Boolean(this.#balances), run: () => this.#move(sides, false) },
      { id: 'transfer-retry', label: 'Retry', isEnabled: this.#last !== undefined, run: () => this.#move(sides, true) },
    ];
  }

  /** @param {Sides} sides */
  narrate(sides) { return narrateTransfer(this.#balances, this.#last, sides); }

  clients() { return this.#last ? [{ name: 'client', text: this.#last.isRetry ? 'retry' : `move ${amount}`, node: this.#last.node }] : []; }

  /** @param {string} node */
  async readCard(node) {
    const copies = await Promise.all([checking, savings].map(key => readCopy(this.#bench.baseOf(node), 'register', key)));
    return copies.includes(undefined) ? undefined : [`checking: ${copies[0] || '–'}`, `savings: ${copies[1] || '–'}`];
  }

  /** One transaction reads both accounts, so money that is under way is never missing. @param {Sides} sides */
  async refresh({ near }) {
    const number = ++this.#reads;
    const { outcome, body } = await this.#send(near, { success: [{ get: checking }, { get: savings }] });
    if (number !== this.#reads) return;
    /** @type {{ exists: boolean, value: string }[]} */
    const found = body.responses ?? [];
    if (outcome !== 'done') this.#balances = undefined;
    else if (found.some(({ exists }) => !exists)) this.#balances = null;
    else this.#balances = { checking: Number(found[0].value), savings: Number(found[1].value) };
  }

  drawPanel() {
    const balances = this.#balances;
    const total = balances ? balances.checking + balances.savings : 0;
    const absence = balances === null ? 'not open' : 'unknown';
    /** @type {(name: keyof Balances, title: string) => import('./render.js').Child} */
    const account = (name, title) => drawTile({
      id: `balance-${name}`, title, value: balances ? String(balances[name]) : absence,
      note: h('meter', { min: 0, max: Math.max(1, total), value: balances?.[name] ?? 0, 'aria-label': `Share of ${name}` }),
    });
    const value = balances ? String(total) : '–';
    const sum = drawTile({ id: 'balance-total', title: 'Together', value, note: 'Read in one transaction.' });
    return [h('div', { class: 'tiles' }, account('checking', 'Checking'), account('savings', 'Savings'), sum)];
  }

  /** @param {string} node @param {object} transaction @param {Record<string, string>} [key] */
  #send(node, transaction, key) { return callUntilAnswered('POST', `${this.#bench.baseOf(node)}/v1/transactions`, transaction, key); }

  /** @param {Sides} sides */
  async #open(sides) {
    const success = [checking, savings].map(put => ({ put, value: String(opening) }));
    const reply = await this.#send(sides.near, { success }, newKeyHeader());
    const text = reply.outcome === 'done' ? `both accounts hold ${opening}` : `not confirmed, because ${reasonOf(reply)}`;
    this.#bench.log('open', text, reply.outcome);
    this.#last = undefined;
    await this.refresh(sides);
  }

  /** @param {Sides} sides @param {boolean} isRetry */
  async #move(sides, isRetry) {
    const mayBeDone = isRetry && this.#last?.result !== 'failed';
    if (!isRetry) this.#key = newKeyHeader();
    /** @type {TransferAttempt} */
    const attempt = { node: sides.farWriter, isRetry, wasCut: sides.cutOff.length > 0 };
    this.#last = attempt;
    const reply = await this.#send(attempt.node, transfer, this.#key);
    attempt.result = resultOf(reply, mayBeDone);
    attempt.reason = reasonOf(reply);
    this.#bench.log(isRetry ? 'retry' : 'transfer', describeTransfer(attempt), reply.outcome);
    await this.refresh(sides);
  }
}

/** A retry that fails says nothing about an earlier attempt. @param {import('./call.js').Reply} reply @param {boolean} mayBeDone */
function resultOf({ outcome, body }, mayBeDone) {
  if (outcome !== 'done') return mayBeDone ? 'unknown' : outcome;
  if (!body.succeeded) return 'uncovered';
  return body.repeated ? 'repeated' : 'moved';
}
