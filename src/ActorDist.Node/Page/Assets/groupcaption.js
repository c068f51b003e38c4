import { serversOf, shortId } from './grouprecord.js';

// What the Autoscaling view says about one group.

/** @typedef {import('./grouprecord.js').GroupStep} GroupStep */
/**
 * @typedef {object} GroupPicture
 * @property {string} name
 * @property {number} desired
 * @property {number} least its minimum size
 * @property {string} status active, converging, paused, error or deleting
 * @property {string | null} [problem] the group's error, or why it stays at another size
 * @property {import('./fleet.js').Server[]} servers
 * @property {GroupStep[]} steps
 * @property {boolean} hasPolicies
 * @property {boolean} canBreak whether the page can reach the cloud
 */

export const groupLabels = {
  create: 'Create a group', add: 'Add two', remove: 'Remove two', policy: 'Run the policy', addPolicies: 'Add policies',
  fail: 'Break a server', replace: 'Replace a server', converge: 'Converge',
};

/** @param {string} text */
const capitalize = text => text[0].toUpperCase() + text.slice(1);

/** @param {GroupPicture | undefined} group @returns {import('./guide.js').Advice} */
export function narrateGroup(group) {
  if (!group) {
    const fact = 'A scaling group has a desired size, and the autoscaler creates and deletes servers to match it';
    return { fact, next: groupLabels.create };
  }
  const { name, desired, least, status, problem, servers, steps } = group;
  if (status === 'paused') return { fact: `${name} is paused, so the autoscaler changes nothing until it is resumed` };
  if (status === 'deleting') return { fact: `${name} is being deleted, and has ${serversOf(servers.length)} left` };
  if (problem) return { fact: `${name} has a problem: ${problem.replace(/\.$/, '')}` };

  const cause = steps.findLast(step => step.label !== undefined || step.outcome === 'refused');
  const running = servers.filter(server => server.status === 'ACTIVE').length;
  const failed = servers.find(server => server.status === 'ERROR');
  if (failed && status !== 'converging') {
    const fact = `${shortId(failed.id)} has failed. The autoscaler notices that at its next regular look at the cloud, or on request`;
    return { fact, next: groupLabels.converge };
  }
  const opening = cause ? capitalizeCause(cause) : `${name} has a desired size of ${desired}`;
  const isConverged = running === desired && servers.length === desired;
  if (!isConverged) return { fact: `${opening}. The autoscaler is converging: ${describeProgress(servers, running, desired)}` };
  const resize = desired > least ? groupLabels.remove : groupLabels.add;
  if (cause?.outcome === 'refused') return { fact: opening, next: resize };
  if (cause?.kind === 'failed' || cause?.kind === 'removed') {
    return { fact: `${opening}. The desired size was still ${desired}, so the autoscaler restored it`, next: resize };
  }
  return { fact: `${opening}, and the group now runs ${serversOf(running)}`, next: nextAfter(cause, group) };
}

/** A server's name keeps its case. @param {GroupStep} cause */
const capitalizeCause = ({ kind, text }) => (kind === 'failed' ? text : capitalize(text));

/** @param {import('./fleet.js').Server[]} servers @param {number} running @param {number} desired */
function describeProgress(servers, running, desired) {
  const surplus = servers.length - desired;
  return running >= desired ? `${serversOf(surplus)} must still go` : `${running} of ${desired} are running`;
}

/** @param {GroupStep | undefined} cause @param {GroupPicture} group */
function nextAfter(cause, { desired, hasPolicies, canBreak }) {
  if (desired === 0 || cause?.kind === 'created') return groupLabels.add;
  if (cause?.kind === 'request') return hasPolicies ? groupLabels.policy : groupLabels.addPolicies;
  return canBreak ? groupLabels.fail : groupLabels.replace;
}
