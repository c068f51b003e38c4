// What the lesson on the lock says. Tokens are the page's short numbers for the real ones.

/**
 * @typedef {object} Contender
 * @property {string} name
 * @property {'idle' | 'waiting' | 'holding'} belief what the client thinks, which is outdated after a stall
 * @property {boolean} isStalled
 * @property {number} [token]
 * @property {boolean} hasWritten with this token
 */
/** @typedef {{ name: string, token: number, outcome: 'accepted' | 'fenced', wasHolder: boolean }} FencedWrite */
/**
 * @typedef {{ ada: Contender, bob: Contender, holder?: string, write?: FencedWrite,
 *   failure?: { label: string, reason: string } }} LockState
 * `holder` is the cluster's answer. `write` and `failure` are set if the latest press caused them.
 */

export const leaseSeconds = 5;

/** @param {Contender} contender */
export const lockLabel = ({ name }) => `${name} locks`;
/** @param {Contender} contender */
export const fencedWriteLabel = ({ name, isStalled }) => (isStalled ? `${name} wakes and writes` : `${name} writes`);

/** @param {LockState} state @returns {import('./guide.js').Advice} */
export function narrateLock({ ada, bob, holder, write, failure }) {
  if (failure) return { fact: `“${failure.label}” did not complete: ${failure.reason}`, next: failure.label };
  if (write?.outcome === 'fenced') {
    const fact = `${write.name} wrote with token ${write.token}, but the file has seen a higher one and rejected the write. `
      + 'The lock alone would not have stopped it';
    return { fact, next: 'Start again' };
  }
  if (write && !write.wasHolder) {
    const fact = `${write.name} no longer holds the lock, but the file accepted token ${write.token}, having seen no higher one`;
    return { fact, next: 'Start again' };
  }
  if (bob.belief === 'holding') return narrateSecondHolder(ada, bob);
  if (bob.belief === 'waiting' && ada.isStalled) return { fact: `Bob waits until Ada’s lease of ${leaseSeconds} s has run out` };
  if (ada.isStalled) {
    return { fact: 'Ada is stalled, as in a long garbage collection, and no longer renews her lease', next: lockLabel(bob) };
  }

  const waiting = [ada, bob].find(({ belief }) => belief === 'waiting');
  if (waiting && ada.belief !== 'holding') return { fact: `${waiting.name} waits for the lock, which ${holder ?? 'another client'} holds` };
  if (ada.belief !== 'holding' && ada.token !== undefined) {
    return { fact: 'Ada’s lease has run out. The page renews it only while this lesson is shown', next: lockLabel(ada) };
  }
  if (ada.belief !== 'holding') {
    return { fact: 'Ada and Bob share a file. A lock should let only one of them write to it at a time', next: lockLabel(ada) };
  }
  if (ada.hasWritten) return { fact: `The file accepted Ada’s write, and remembers her token ${ada.token}`, next: 'Stall Ada' };
  const fact = `Ada holds the lock. It came with fencing token ${ada.token}, which she sends with each write`;
  return { fact, next: fencedWriteLabel(ada) };
}

/** @param {Contender} ada @param {Contender} bob @returns {import('./guide.js').Advice} */
function narrateSecondHolder(ada, bob) {
  if (!ada.isStalled) return { fact: `Bob holds the lock with token ${bob.token}, and renews his lease`, next: 'Start again' };
  if (bob.hasWritten) return { fact: `The file accepted Bob’s write, and now remembers token ${bob.token}`, next: fencedWriteLabel(ada) };
  const fact = `Ada’s lease ran out, and Bob got the lock with token ${bob.token}. Ada does not know, so both believe that they hold it`;
  return { fact, next: fencedWriteLabel(bob) };
}
