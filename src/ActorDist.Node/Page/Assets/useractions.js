// Tells the events that a user caused directly from the cluster's own work, and says each in a sentence.

/** @typedef {{ kind: string, node: string, subject: string, from?: string, to?: string, detail?: string }} ClusterEvent */

const userRegisters = 'register/';
/** A transaction locks a register that does not exist yet. */
const unwritten = 'version 0';
const repeatMs = 2000;
const recordedByEveryNode = ['injected-fault', 'crash-decided'];

/** Undefined for the cluster's own work. @param {ClusterEvent} event @returns {string | undefined} */
export function describeUserAction({ kind, node, subject, to, detail }) {
  const note = detail ? `: ${detail}` : '';
  switch (kind) {
    case 'request-answered': return `${node} answered the scaling request${note}`;
    case 'register-chosen': return subject.startsWith(userRegisters) && detail !== unwritten ? `a majority stored the write${note}` : undefined;
    // An editor creates its text whenever it opens.
    case 'crdt-changed': return detail?.startsWith('create,') ? undefined : `${node} updated the CRDT${note}`;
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
 * One event for each action. Every node records a fault or a crash, a transaction takes several rounds for one version, and an
 * ended session is evicted until that is known to be done.
 * @template {ClusterEvent & { at: number }} T @param {T[]} events oldest first
 */
export function userActionsOf(events) {
  /** The first event of each version, eviction or fault. @type {Map<string, T>} */
  const firsts = new Map();
  return events.filter(event => {
    const sentence = describeUserAction(event);
    if (sentence === undefined) return false;
    const isEviction = event.kind === 'recipe-released' && sentence.endsWith(' has ended');
    const happensOnce = event.kind === 'register-chosen' || isEviction;
    if (!happensOnce && !recordedByEveryNode.includes(event.kind)) return true;
    const key = `${event.subject} ${sentence}`;
    const first = firsts.get(key);
    const isRepeat = first !== undefined && (happensOnce || event.at - first.at < repeatMs);
    if (!isRepeat) firsts.set(key, event);
    return !isRepeat;
  });
}
