import { isAbsent } from './ring.js';

// Counts the replicas of a moment. A replica without a reported state is unknown, and does not count against the majority.

/** @param {string[]} replicas @param {Record<string, string>} states */
const statesOf = (replicas, states) => replicas.map(name => states[name] ?? 'unknown');

/** The number of replicas whose process may be running. @param {string[]} replicas @param {Record<string, string>} states */
export const countRunning = (replicas, states) => statesOf(replicas, states).filter(state => !isAbsent(state) && state !== 'paused').length;

/** @param {string[]} replicas @param {Record<string, string>} states @returns {{ text: string, lacksMajority: boolean }} */
export function describeReplicas(replicas, states) {
  const count = (/** @type {string[]} */ ...wanted) => statesOf(replicas, states).filter(state => wanted.includes(state)).length;
  const up = count('up', 'leaving');
  const unknown = count('unknown');
  // A restarted replica votes before Akka admits it.
  const joining = count('starting', 'awaiting-links', 'joining', 'weaklyup');
  if (unknown === replicas.length) return { text: 'The state of the replicas is unknown', lacksMajority: false };

  const lacksMajority = (up + joining + unknown) * 2 <= replicas.length;
  const parts = [`${up} of ${replicas.length} replicas up`, joining > 0 && `${joining} joining`, unknown > 0 && `${unknown} unknown`];
  return { text: parts.filter(Boolean).join(', ') + (lacksMajority ? ': no majority' : ''), lacksMajority };
}
