// The single scaling requests, whichever client sent them.

/**
 * @typedef {{ at: number, endedAt?: number, id: string, group: string, change: number, via: string, ranOn?: string, outcome?: string,
 *   bypassedOwner?: boolean, rejection?: string, shard?: string, original?: string }} Attempt
 * One submission to the node `via`. `ranOn` is its owner, unless that was bypassed.
 * `original` is the ID of the request that this one repeats under a new ID.
 */

const storyId = /^(add|remove)-\d+$/;

/** The attempts as they were at a time. @param {Attempt[]} attempts @param {number} time @returns {Attempt[]} */
export function attemptsAt(attempts, time) {
  const open = { outcome: undefined, ranOn: undefined, bypassedOwner: false, rejection: undefined };
  return attempts.filter(({ at }) => at <= time)
    .map(attempt => ((attempt.endedAt ?? Infinity) <= time ? attempt : { ...attempt, ...open }));
}

/** @param {Attempt} attempt */
export const describeChange = ({ group, change }) => `${group} ${change < 0 ? '−' : '+'}${Math.abs(change) || '?'}`;

/** Whether an earlier attempt had the same ID. @param {Attempt} attempt @param {Attempt[]} attempts */
export const isRetry = ({ id, at }, attempts) => attempts.some(other => other.id === id && other.at < at);

/** Whether the story's buttons have used the attempt's group. @param {Attempt} attempt @param {Attempt[]} attempts */
export const isForStoryGroup = ({ group }, attempts) => attempts.some(other => other.group === group && storyId.test(other.id));

/** @param {Attempt[]} attempts @returns {import('./steps.js').Step[]} */
export function stepsOfAttempts(attempts) {
  return attempts.map(attempt => {
    const { at, id, via, shard, outcome } = attempt;
    const again = isRetry(attempt, attempts);
    const text = `${id} (${describeChange(attempt)}) via ${via}${shard ? ` to shard ${shard}` : ''}: ${describeOutcome(attempt, again)}`;
    return { at, kind: again ? 'retry' : 'request', node: via, text, isFault: false, outcome: outcome ?? 'pending' };
  });
}

/** @param {Attempt} attempt @param {boolean} again */
function describeOutcome({ via, ranOn, bypassedOwner, outcome, rejection }, again) {
  const node = bypassedOwner ? `${ranOn}, which bypassed the owner` : ranOn;
  switch (outcome) {
    // A new owner may only have recorded what the group had already applied.
    case 'executed': return `${again ? 'completed' : 'executed'} by ${node}`;
    case 'repeat': return `not applied again by ${node}`;
    case 'acknowledged': return `acknowledged by ${node}`;
    case 'unanswered': return `no answer, because ${via} died`;
    case 'unknown': return 'outcome unknown';
    case 'failed': return rejection ? `rejected. ${rejection}` : 'failed, not applied';
    default: return 'waiting for the answer';
  }
}
