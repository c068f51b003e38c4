import { byName } from './model.js';
import { h } from './render.js';
import { clockOf } from './rewind.js';

// The timeline. The lab or the node supplies the membership steps, from the code that cluster.sh uses.

/**
 * @typedef {{ at: number, kind: string, node: string, text: string, isFault: boolean, by?: string | null, outcome?: string,
 *   mechanism?: string | null, moves?: import('./history.js').Move[] }} Step
 */

const shownSteps = 200;
/** A later step is not timed from the fault before it. */
const episodeMs = 90_000;
/** Steps that are further apart are not merged. */
const mergeMs = 3000;
/** How long an injected fault may take to be noticed. */
const explainedMs = 10_000;
const injectedKinds = ['killed', 'paused', 'resumed', 'partitioned', 'cut', 'slowed', 'healed', 'clock'];

/** The sentences for several nodes. @type {Record<string, (nodes: string, by: string, mechanism?: string | null) => string>} */
const plurals = {
  noticed: (nodes, by) => `the connections from ${by} to ${nodes} closed`,
  unreachable: (nodes, by, mechanism) => (mechanism === 'phi'
    ? `${by} marked ${nodes} unreachable: their heartbeats stopped and phi passed the threshold` : `${nodes} are unreachable for ${by}`),
  reachable: (nodes, by) => `${nodes} are reachable again for ${by}`,
  downed: (nodes, by, mechanism) => (mechanism === 'crash-evidence'
    ? `${by} downed ${nodes} on crash evidence, not phi` : `${nodes} are Down, first seen by ${by}`),
  removed: nodes => `${nodes} are no longer members`,
  joined: (nodes, by) => `${nodes} are Up, first seen by ${by}`,
  leaving: nodes => `${nodes} announced their departure by gossip`,
  ended: nodes => `the processes of ${nodes} have ended`,
};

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

/** A node knows only injected faults. Other changes are timed from their first sign. @param {Step[]} steps */
export function markFirstSigns(steps) {
  return steps.map((step, i) => {
    const isNoticed = steps[i - 1]?.kind === 'noticed' && steps[i - 1].node === step.node;
    const cause = steps.slice(0, i).findLast(({ kind }) => injectedKinds.includes(kind));
    const isExplained = isNoticed || (cause !== undefined && step.at - cause.at < explainedMs);
    const isFirstSign = !isExplained && ['joined', 'leaving', 'noticed', 'unreachable'].includes(step.kind);
    return { ...step, isFault: isFirstSign || injectedKinds.includes(step.kind) };
  });
}

/**
 * Makes one step of those that differ only by node. The two sides of a partition say the same about each other, and stay apart.
 * @param {Step[]} steps in order of time
 */
export function mergeSteps(steps) {
  /** @type {Step[][]} */
  const groups = [];
  /** @type {Step[][]} */
  let open = [];
  for (const step of mergeMoves(steps)) {
    const canMerge = Object.hasOwn(plurals, step.kind);
    const fits = (/** @type {Step} */ other) => other.kind === step.kind && other.node !== step.node
      && (step.kind === 'removed' || (other.node !== step.by && other.by !== step.node));
    const group = open.find(each => canMerge && step.at - each[0].at < mergeMs && each.every(fits));
    if (group) {
      group.push(step);
      continue;
    }
    groups.push([step]);
    const isCommand = step.isFault && !canMerge;
    open = isCommand ? [] : [...open.filter(each => step.at - each[0].at < mergeMs), groups[groups.length - 1]];
  }
  return groups.map(group => {
    const namesOf = (/** @type {'node' | 'by'} */ field) => [...new Set(group.flatMap(step => step[field] || []))].sort(byName).join(', ');
    const [first] = group;
    if (group.length === 1) return first;
    const mechanism = group.every(step => step.mechanism === first.mechanism) ? first.mechanism : undefined;
    return { ...first, text: plurals[first.kind](namesOf('node'), namesOf('by'), mechanism) };
  });
}

/** Akka moves shards in rounds. Rounds that follow each other in the same direction become one step. @param {Step[]} steps */
function mergeMoves(steps) {
  /** @type {Step[]} */
  const merged = [];
  for (const step of steps) {
    const last = merged.at(-1);
    const moves = [...last?.moves ?? [], ...step.moves ?? []];
    const sources = [...new Set(moves.map(({ from }) => from))].sort(byName);
    const targets = [...new Set(moves.map(({ to }) => to))].sort(byName);
    const isNextRound = last?.moves?.length && step.moves?.length && step.at - last.at < episodeMs;
    if (!isNextRound || sources.some(node => targets.includes(node))) merged.push(step);
    else merged[merged.length - 1] = { ...step, moves, text: `${moves.length} shards from ${sources.join(', ')} to ${targets.join(', ')}` };
  }
  return merged;
}

/** A step as a sentence of its own. Names of nodes keep their case. @param {Step} step */
export function describeStep({ kind, text }) {
  const capitalize = (/** @type {string} */ sentence) => sentence[0].toUpperCase() + sentence.slice(1);
  if (['cut', 'slowed', 'healed', 'held', 'violated', 'unknown'].includes(kind)) return capitalize(`${kind}: ${text}`);
  return ['clock', 'ended'].includes(kind) ? text.replace(/^the /, 'The ') : text;
}

/** @param {Step} step */
export const isRepair = ({ kind }) => ['started', 'resumed', 'healed', 'joined'].includes(kind);

/**
 * Without the last three arguments, the list cannot rewind.
 * @param {Step[]} steps @param {number} time @param {number} start of the recording @param {(step: Step) => void} [show]
 */
export function drawSteps(steps, time = Infinity, start = Infinity, show) {
  let faultAt = -Infinity;
  return steps.slice(-shownSteps).map(step => {
    // Requests and writes have an outcome.
    const isAction = step.isFault || step.outcome !== undefined;
    if (isAction) faultAt = step.at;
    const when = isAction || step.at - faultAt > episodeMs ? clockOf(step.at) : `+${((step.at - faultAt) / 1000).toFixed(1)} s`;
    const faultLook = isRepair(step) ? 'repair' : 'fault';
    const look = step.isFault ? faultLook : isAction && 'action';
    return h('li', { 'data-kind': step.kind, 'data-result': step.outcome, class: look, 'data-future': step.at > time },
      h('button', { type: 'button', disabled: step.at < start, title: step.at >= start && 'Rewind to here', onclick: () => show?.(step) },
        h('time', {}, when), h('b', {}, step.kind), h('span', {}, step.text)));
  });
}
