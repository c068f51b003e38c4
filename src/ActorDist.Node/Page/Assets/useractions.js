// Tells the events that a user caused directly from the cluster's own work, and says each in a sentence.

/** @typedef {{ kind: string, node: string, subject: string, from?: string, to?: string, detail?: string }} ClusterEvent */

const userRegisters = 'register/';
const repeatMs = 2000;

/** Undefined for the cluster's own work. @param {ClusterEvent} event @returns {string | undefined} */
export function describeUserAction({ kind, node, subject, to, detail }) {
  const note = detail ? `: ${detail}` : '';
  switch (kind) {
    case 'request-answered': return `${node} answered the scaling request${note}`;
    case 'register-chosen': return subject.startsWith(userRegisters) ? `a majority stored the write${note}` : undefined;
    case 'crdt-changed': return `${node} updated the CRDT${note}`;
    case 'recipe-granted': return `granted to a client${note}`;
    case 'recipe-released': return `released${note}`;
    case 'injected-fault': return subject === 'heal' ? 'all links were healed' : `injected ${subject}${to ? ` on ${to}` : ''}${note}`;
    // Every member reports these two, and one row is enough.
    case 'member-up': return node === subject ? `${subject} joined the cluster` : undefined;
    case 'member-leaving': return node === subject ? `${subject} is leaving the cluster` : undefined;
    case 'crash-decided': return `the process of ${subject} has ended`;
    default: return undefined;
  }
}

/**
 * Each node records a fault that is sent to all, and one row is enough for that.
 * @param {ClusterEvent & { at: number }} event @param {ClusterEvent & { at: number }} [listed] the row above it
 */
export function repeatsFault(event, listed) {
  if (event.kind !== 'injected-fault' || listed?.kind !== event.kind || listed.node === event.node) return false;
  return describeUserAction(event) === describeUserAction(listed) && Math.abs(listed.at - event.at) < repeatMs;
}
