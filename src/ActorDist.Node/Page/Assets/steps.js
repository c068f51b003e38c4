import { h } from './render.js';
import { clockOf } from './rewind.js';

// The list of membership changes. The lab or the node supplies the steps, from the code that cluster.sh uses.

/** @typedef {{ at: number, kind: string, node: string, text: string, isFault: boolean, moves?: import('./history.js').Move[] }} Step */

const shownSteps = 200;
/** A later step is not timed from the fault before it. */
const episodeMs = 90_000;

/** The moves from before the page knew a shard's owner. @param {Step[]} steps @param {import('./history.js').ShardHistory} history */
export function earlierMoves(steps, history) {
  const moves = steps.flatMap(step => (step.moves ?? []).map(move => ({ ...move, at: step.at })));
  return moves.filter(({ at, shard, from }) => {
    const first = history.frames.find(frame => shard in frame.owners);
    if (!first || at >= first.at) return false;
    // The first report may be older than the move, and then the page sees the move itself.
    return first.owners[shard] !== from || moves.some(next => next.shard === shard && next.at > at && next.at < first.at);
  });
}

/** A node does not know the user's faults, so its steps are timed from the first sign of each change. @param {Step[]} steps */
export function markFirstSigns(steps) {
  return steps.map((step, i) => {
    const isNoticed = steps[i - 1]?.kind === 'noticed' && steps[i - 1].node === step.node;
    return { ...step, isFault: !isNoticed && ['joined', 'leaving', 'noticed', 'unreachable'].includes(step.kind) };
  });
}

/** @param {Step} step */
export const isRepair = ({ kind }) => ['started', 'resumed', 'healed', 'joined'].includes(kind);

/** @param {Step[]} steps @param {number} time @param {number} start of the recording @param {(step: Step) => void} show */
export function drawSteps(steps, time, start, show) {
  let faultAt = -Infinity;
  return steps.slice(-shownSteps).map(step => {
    if (step.isFault) faultAt = step.at;
    const when = step.isFault || step.at - faultAt > episodeMs ? clockOf(step.at) : `+${((step.at - faultAt) / 1000).toFixed(1)} s`;
    return h('li', { 'data-kind': step.kind, class: step.isFault && (isRepair(step) ? 'repair' : 'fault'), 'data-future': step.at > time },
      h('button', { type: 'button', disabled: step.at < start, title: step.at >= start && 'Rewind to here', onclick: () => show(step) },
        h('time', {}, when), h('b', {}, step.kind), h('span', {}, step.text)));
  });
}
