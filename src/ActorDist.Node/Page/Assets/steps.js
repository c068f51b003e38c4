import { byName } from './model.js';
import { countOf } from './moment.js';
import { h } from './render.js';
import { clockOf } from './rewind.js';

// The list of membership changes. For a local cluster, the lab supplies the steps that cluster.sh prints.

/** @typedef {{ at: number, kind: string, node: string, text: string, isFault: boolean }} Step */
/** @typedef {{ at: number, kind: string, node: string, subject: string, from?: string, to?: string, detail?: string }} ClusterEvent */
/** @typedef {import('./history.js').ShardHistory} ShardHistory */

const shownSteps = 200;
/** A later step is not timed from the fault before it. */
const episodeMs = 90_000;
const failoverMs = 15_000;

/** @type {Record<string, (event: ClusterEvent) => [string, string]>} */
const wordings = {
  'member-unreachable': ({ subject, node }) => ['unreachable', `${subject}, first seen by ${node}`],
  'member-reachable': ({ subject }) => ['reachable', `${subject} answers again`],
  'crash-decided': ({ subject, from }) => ['crashed', `${subject}: a majority found its port closed, so ${from} downed it`],
  'member-down': ({ subject }) => ['downed', subject],
  'member-leaving': ({ subject }) => ['leaving', subject],
  'member-removed': ({ subject }) => ['removed', `${subject} is no longer a member`],
  'member-up': ({ subject }) => ['joined', subject],
};

/**
 * The moves that the nodes remember from before the page knew a shard's owner.
 * @param {ClusterEvent[]} events @param {string} region @param {ShardHistory} history
 */
export function earlierMoves(events, region, history) {
  const allocations = events.filter(({ subject }) => subject.startsWith(`${region}/`));
  const removals = events.filter(({ kind }) => kind === 'member-removed');
  return allocations.flatMap(({ at, subject, to, from: recorded }) => {
    // A new coordinator does not know where the shards of the dead one were.
    const removed = new Set(removals.filter(each => each.at <= at && at - each.at < failoverMs).map(each => each.subject));
    const from = recorded ?? (removed.size === 1 ? [...removed][0] : undefined);
    const shard = subject.slice(region.length + 1);
    const first = history.frames.find(frame => shard in frame.owners);
    if (!from || !to || from === to || !first || at >= first.at) return [];
    // The first report may be older than the move, and then the page sees the move itself.
    const isSeen = first.owners[shard] === from
      && !allocations.some(next => next.subject === subject && next.at > at && next.at < first.at);
    return isSeen ? [] : [{ at, shard, from, to }];
  });
}

/** Every member records each change, so only the first record counts. @param {ClusterEvent[]} events @param {ShardHistory} history */
export function stepsOf(events, history) {
  /** The kinds that were listed since each node last recovered. @type {Map<string, string[]>} */
  const listed = new Map();
  /** @type {Step[]} */
  const steps = [];
  for (const event of events.filter(({ kind }) => kind in wordings)) {
    const [[kind, text], before] = [wordings[event.kind](event), listed.get(event.subject) ?? []];
    const isRecovery = kind === 'joined' || kind === 'reachable';
    // A new member records all others as joined, and a member that shuts down records all others as removed.
    const isEcho = kind === 'joined' ? event.node !== event.subject : ['reachable', 'removed'].includes(kind) && before.length === 0;
    if (isEcho || before.includes(kind) || (before.includes('crashed') && ['unreachable', 'downed'].includes(kind))) continue;
    listed.set(event.subject, isRecovery ? [] : [...before, kind]);
    steps.push({ at: event.at, kind, node: event.subject, text, isFault: kind === 'joined' || (!isRecovery && before.length === 0) });
  }
  const names = (/** @type {string[]} */ all) => [...new Set(all)].sort(byName).join(', ');
  for (const wave of history.waves()) {
    const text = `${countOf(wave.length)} from ${names(wave.map(move => move.from))} to ${names(wave.map(move => move.to))}`;
    // The coordinator's record has the time of the move, and the page only the time at which it saw it.
    const { at, shard, to } = wave[wave.length - 1];
    const record = events.findLast(event => event.subject === `request/${shard}` && event.at <= at);
    steps.push({ at: record?.to === to ? record.at : at, kind: 'moved', node: '', text, isFault: false });
  }
  return steps.sort((a, b) => a.at - b.at);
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
