// What each node answered over time. Times are Unix milliseconds.

/** @template T @typedef {{ at: number, until: number, value: T }} Span The node is known to have had this value from `at` to `until`. */
/** @template T @typedef {Span<T> & { isStale: boolean }} Observation */

const keptSpans = 500;
const staleAfter = 3000;
const silentStates = ['paused', 'dead', 'gone', 'stopped'];

/** @template T */
export class Observations {
  /** @type {Map<string, Span<T>[]>} */
  spans = new Map();

  /** The times of all changes. */
  get times() { return [...this.spans.values()].flat().map(span => span.at); }

  /** @param {string} node */
  last(node) { return this.spans.get(node)?.at(-1); }

  /** @param {string} node @param {T} value @param {number} at @param {number} until */
  add(node, value, at, until = at) {
    const last = this.last(node);
    const isUnchanged = last && at - last.until < staleAfter && JSON.stringify(last.value) === JSON.stringify(value);
    if (isUnchanged) last.until = until;
    else this.spans.set(node, [...this.spans.get(node) ?? [], { at, until, value }].slice(-keptSpans));
  }

  /**
   * Each node's latest observation at a time.
   * @param {number} time
   * @param {Record<string, string>} states of the nodes in the drawing
   * @returns {Map<string, Observation<T>>}
   */
  at(time, states) {
    const found = new Map();
    for (const [node, spans] of this.spans) {
      const span = spans.findLast(({ at }) => at <= time);
      if (!span) continue;
      const isOld = Math.min(time, Date.now()) - span.until > staleAfter;
      found.set(node, { ...span, isStale: isOld || silentStates.includes(states[node]) });
    }
    return found;
  }
}

/** Asks each node at its own pace, so that a silent node does not delay the others. */
export class NodePoller {
  /** @type {Set<string>} */
  #asking = new Set();
  /** @type {Map<string, number>} */
  #askedAt = new Map();

  /** @param {string[]} nodes @param {number} interval milliseconds @param {(node: string) => Promise<void>} ask */
  poll(nodes, interval, ask) {
    for (const node of nodes) {
      const isDue = performance.now() - (this.#askedAt.get(node) ?? -Infinity) >= interval;
      if (!isDue || this.#asking.has(node)) continue;
      this.#asking.add(node);
      this.#askedAt.set(node, performance.now());
      ask(node).finally(() => this.#asking.delete(node));
    }
  }
}
