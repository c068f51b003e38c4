import { canLose, cutOffNodes, describeLiving, describeLostMajority, isRunning, isSettled, remedyOf, repairOf } from './condition.js';
import { byName } from './model.js';

// The two nodes that a lesson uses, and whether the cluster is fit for its next step.

/** @typedef {import('./guide.js').Advice} Advice */
/**
 * @typedef {object} Sides
 * @property {string} near a node of the majority, or the page's own node
 * @property {string} far the node that is cut off, or would be
 * @property {string} farWriter `far` if the page can write through it, and otherwise `near`
 * @property {string[]} cutOff
 * @property {boolean} canCut
 * @property {boolean} hasFaults whether the nodes allow fault injection
 * @property {import('./history.js').Frame} frame
 * @property {string[]} replicas
 */

/**
 * @param {import('./history.js').Frame} frame @param {string[]} replicas @param {boolean} hasFaults
 * @param {string} [own] the only node that accepts the page's writes, if there is no lab to pass them on
 * @returns {Sides}
 */
export function sidesOf(frame, replicas, hasFaults, own) {
  const running = replicas.filter(name => name in frame.states && isRunning(frame.states[name])).sort(byName);
  const cutOff = cutOffNodes(frame, replicas);
  const near = own ?? running.find(name => !cutOff.includes(name)) ?? '';
  const far = running.findLast(name => cutOff.includes(name)) ?? running.findLast(name => name !== near) ?? near;
  const canCut = hasFaults && canLose(frame, replicas, far);
  return { near, far, farWriter: own ?? far, cutOff, canCut, hasFaults, frame, replicas };
}

/** @param {Sides} sides */
export const cutLabel = ({ far }) => `Cut off ${far}`;

/**
 * Replaces a lesson's next button if the cluster is not fit for it, and says why.
 * @param {Advice} advice @param {Sides} sides @returns {Advice}
 */
export function adviseOn(advice, sides) {
  const { frame, replicas, cutOff } = sides;
  if (sides.near === '' && replicas.length === 0) return { fact: 'Waiting for the first report' };
  const lostMajority = describeLostMajority(frame, replicas);
  if (lostMajority) return lostMajority;
  if (cutOff.length > 0) return advice.next === cutLabel(sides) ? { ...advice, next: 'Heal' } : advice;
  if (!isSettled(frame)) return { fact: [advice.fact, ...describeLiving(frame, replicas)].join('. '), next: remedyOf(frame) };
  if (advice.next !== cutLabel(sides) || sides.canCut) return advice;
  if (!sides.hasFaults) return { fact: `${advice.fact}. The next step needs a partition, and these nodes do not allow injected faults` };
  return { fact: `${advice.fact}. The next step needs a partition, which would leave too few replicas`, next: repairOf(frame) };
}
