import { islandsOf } from './islands.js';
import { byName } from './model.js';
import { countRunning } from './replicacount.js';
import { isAbsent, isOutside } from './ring.js';

// What is wrong with the cluster at one moment, and whether it can afford to lose another node.

/** @typedef {import('./history.js').Frame} Frame */
/** @typedef {import('./narration.js').Narration} Narration */

/** @param {Frame} frame @param {(state: string) => boolean} test */
const nodesThat = ({ states }, test) => Object.keys(states).filter(name => test(states[name])).sort(byName);

/** @param {string} state */
export const isRunning = state => !isAbsent(state) && state !== 'paused';

/** @param {string[]} nodes */
const subjectOf = nodes => `${nodes.join(', ')} ${nodes.length === 1 ? 'is' : 'are'}`;

/** A fault in one direction breaks the link. @param {Frame} frame @param {string} a @param {string} b */
const isCut = ({ links }, a, b) => links[`${a}>${b}`] === 'cut' || links[`${b}>${a}`] === 'cut';

/** @param {string[]} nodes */
const pairsOf = nodes => nodes.flatMap((a, i) => nodes.slice(i + 1).map(b => [a, b]));

/** The pairs of living nodes or dependencies with an injected fault between them. @param {Frame} frame */
function faultyLinks(frame) {
  if (Object.keys(frame.links).length === 0) return [];
  const dependencies = new Set(Object.keys(frame.links).flatMap(link => link.split('>')).filter(end => !(end in frame.states)));
  const ends = [...nodesThat(frame, state => !isAbsent(state)), ...dependencies];
  return pairsOf(ends).filter(([a, b]) => frame.links[`${a}>${b}`] ?? frame.links[`${b}>${a}`]);
}

/** The injected faults, as keys that can be compared between moments. @param {Frame} frame */
export const faultsOf = frame => [...nodesThat(frame, state => !isRunning(state)), ...Object.keys(frame.links)];

/** Whether every living node is a member with working links. @param {Frame} frame */
export const isSettled = frame => nodesThat(frame, state => state !== 'up' && !isAbsent(state)).length + faultyLinks(frame).length === 0;

/** Whether a majority certainly survives the kill of a node. @param {Frame} frame @param {string[]} replicas @param {string} node */
export function canLose(frame, replicas, node) {
  const survivors = replicas.filter(name => name !== node && frame.states[name] === 'up');
  return isSettled(frame) && survivors.length * 2 > replicas.length;
}

/** @param {Frame} frame @param {string[]} replicas @returns {Narration | undefined} */
export function describeLostMajority(frame, replicas) {
  if (replicas.length === 0) return undefined;
  const running = countRunning(replicas, frame.states);
  if (running * 2 <= replicas.length) {
    const fact = `With ${running} of ${replicas.length} replicas running there is no majority, so no request can complete`;
    return { fact, next: 'Repair' };
  }
  if (hasConnected(frame, replicas.filter(name => isRunning(frame.states[name])), Math.floor(replicas.length / 2) + 1)) return undefined;
  return { fact: 'The cut links leave no majority of the replicas fully connected, so requests may fail', next: 'Heal' };
}

/**
 * Whether enough of the nodes all reach each other. Such a group lacks at least one end of every cut link.
 * @param {Frame} frame @param {string[]} nodes @param {number} needed @returns {boolean}
 */
function hasConnected(frame, nodes, needed) {
  if (nodes.length < needed) return false;
  const cut = pairsOf(nodes).find(([a, b]) => isCut(frame, a, b));
  return !cut || cut.some(end => hasConnected(frame, nodes.filter(name => name !== end), needed));
}

/** The button that undoes a fault of a living node or of its links. @param {Frame} frame */
export function remedyOf(frame) {
  if (nodesThat(frame, state => state === 'paused').length > 0) return 'Repair';
  return faultyLinks(frame).length > 0 ? 'Heal' : undefined;
}

/** The button that brings back whatever is missing, if anything is. @param {Frame} now */
export function repairOf(now) {
  return remedyOf(now) ?? (Object.values(now.states).some(isAbsent) ? 'Repair' : undefined);
}

/** Sentences about the links, and the living nodes that are not up. @param {Frame} frame @param {string[]} replicas */
export function describeLiving(frame, replicas) {
  const cutOff = cutOffNodes(frame, replicas);
  const outside = nodesThat(frame, isOutside);
  const others = nodesThat(frame, state => state !== 'up' && !isAbsent(state) && !isOutside(state))
    .filter(name => !cutOff.includes(name) || frame.states[name] === 'paused');
  const sentences = cutOff.length > 0 ? [`${subjectOf(cutOff)} cut off from the majority`] : describeLinks(frame);
  if (outside.length > 0) {
    const when = remedyOf(frame) === 'Heal' ? ' after the heal' : '';
    const action = outside.length === 1 ? 'will rejoin by itself' : 'will rejoin by themselves';
    sentences.push(`${subjectOf(outside)} still running outside the cluster, and ${action}${when}`);
  }
  return [...sentences, ...describeStates(frame, others)];
}

/** Sentences about the nodes whose processes have ended. @param {Frame} frame */
export function describeAbsent(frame) {
  const absent = nodesThat(frame, isAbsent);
  const orphans = Object.values(frame.owners).filter(owner => absent.includes(owner)).length;
  const sentences = describeStates(frame, absent);
  if (orphans > 0) sentences.push(`${orphans} ${orphans === 1 ? 'shard waits' : 'shards wait'} for a new owner`);
  return sentences;
}

/** @param {Frame} frame @param {string[]} nodes */
function describeStates({ states }, nodes) {
  return [...new Set(nodes.map(name => states[name]))].map(state => `${subjectOf(nodes.filter(name => states[name] === state))} ${state}`);
}

/** The living nodes with no link to the side that has a majority. @param {Frame} frame @param {string[]} replicas */
export function cutOffNodes(frame, replicas) {
  const living = nodesThat(frame, state => !isAbsent(state));
  const majority = islandsOf(living, (a, b) => frame.links[`${a}>${b}`] === 'cut')
    .find(island => island.filter(name => replicas.includes(name)).length * 2 > replicas.length);
  return majority ? living.filter(name => !majority.includes(name)) : [];
}

/** @param {Frame} frame */
function describeLinks(frame) {
  const faulty = faultyLinks(frame);
  const cut = faulty.filter(([a, b]) => isCut(frame, a, b));
  const links = cut.length > 0 ? cut : faulty;
  const fault = cut.length > 0 ? 'cut' : 'slow';
  if (links.length === 0) return [];
  return [links.length === 1 ? `The link between ${links[0].join(' and ')} is ${fault}` : `${links.length} links are ${fault}`];
}
