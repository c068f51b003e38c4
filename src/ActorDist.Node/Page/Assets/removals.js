import { growthTimes } from './fleet.js';

// Compares the servers that the cloud has deleted with those that clients asked to remove. The cloud's ledger does not name the request
// behind a deletion, so removals whose deletions may overlap are counted together.

/** @typedef {import('./attempts.js').Attempt} Attempt */
/** @typedef {import('./fleet.js').GroupFrame} GroupFrame */
/** @typedef {{ deleted: number, requested: number, requests: Attempt[] }} Removals `requests` has one attempt for each ID. */

/**
 * The removals from a request on, with the earlier ones that were unfinished when it arrived.
 * @param {Attempt} first @param {Attempt[]} attempts
 * @param {GroupFrame[]} frames those of the request's group, up to the moment that is shown
 * @returns {Removals}
 */
export function removalsFrom(first, attempts, frames) {
  const changes = attempts.filter(each => each.group === first.group && each.outcome !== 'failed');
  const firsts = changes.filter(each => each === changes.find(other => other.id === each.id));
  const requests = firsts.filter(({ change }) => change < 0);
  const deletions = frames.at(-1)?.deleted ?? [];
  const growths = growthTimes(frames);
  /** @type {(from: number, to: number) => Removals} */
  const between = (from, to) => {
    const isInside = (/** @type {{ at: number }} */ { at }) => at >= from && at < to;
    const inside = requests.filter(isInside);
    return { deleted: deletions.filter(isInside).length, requested: inside.reduce((sum, { change }) => sum - change, 0), requests: inside };
  };

  let start = requests[0]?.at ?? first.at;
  for (const { at } of [...requests.filter(each => each.at < first.at), first]) {
    const { deleted, requested } = between(start, at);
    // A removal may delete fewer servers than it asks for. But a group that has grown since has none left to delete.
    const previous = firsts.findLast(each => each.at < at);
    const hasGrown = previous !== undefined && previous.change > 0 && growths.some(time => time > previous.at && time < at);
    if (deleted >= requested || hasGrown) start = at;
  }
  return between(start, Infinity);
}
