import { cutLabel } from './sides.js';

// What the lesson on transactions says.

/** @typedef {{ checking: number, savings: number }} Balances */
/**
 * @typedef {object} TransferAttempt
 * @property {string} node
 * @property {'moved' | 'repeated' | 'uncovered' | 'failed' | 'unknown'} [result] undefined while the client waits
 * @property {string} [reason] why it failed, or is unknown
 * @property {boolean} isRetry
 * @property {boolean} wasCut whether the cluster was partitioned at its start
 */

export const amount = 10;
export const openLabel = 'Open the accounts';
export const moveLabel = `Move ${amount}`;

/** What became of an attempt, as a clause. @param {TransferAttempt} attempt */
export function describeTransfer({ node, result, reason, isRetry }) {
  switch (result) {
    case 'moved': return isRetry ? `${node} completed the transfer on the retry` : `${node} moved ${amount}, in one step for both accounts`;
    case 'repeated': return `${node} recognized the transfer’s idempotency key, and did not move the money again`;
    case 'uncovered': return `${node} moved nothing, because checking has less than ${amount}`;
    case 'failed': return `${node} refused the transfer, because ${reason}`;
    case 'unknown': return `${node} could not confirm the transfer, because ${reason}`;
    default: return `${node} has the transfer, and the client waits for the answer`;
  }
}

/**
 * @param {Balances | null | undefined} balances null if the accounts are not open, and undefined if they could not be read
 * @param {TransferAttempt | undefined} last @param {import('./sides.js').Sides} sides @returns {import('./guide.js').Advice}
 */
export function narrateTransfer(balances, last, sides) {
  const isCut = sides.cutOff.length > 0;
  if (!last) return narrateOpening(balances, isCut);
  const fact = describeTransfer(last);
  if (!last.result) return { fact };
  if (last.result === 'uncovered') return { fact, next: openLabel };
  if (last.result === 'failed' || last.result === 'unknown') {
    if (isCut) return { fact: `${fact}. It never changes only one account`, next: 'Heal' };
    return { fact: last.wasCut ? 'The network is whole again, and it is safe to send the same transfer once more' : fact, next: 'Retry' };
  }
  if (isCut && !last.wasCut) return { fact: `${sides.far} is cut off from the majority`, next: moveLabel };
  if (isCut) return { fact: `${fact}. A majority was enough for that`, next: 'Heal' };
  if (last.result === 'repeated') return { fact, next: cutLabel(sides) };
  return last.isRetry ? { fact: `${fact}. It was sent more than once, and applied once`, next: moveLabel }
    : { fact: `${fact}. Suppose that the client never got this answer`, next: 'Retry' };
}

/** @param {Balances | null | undefined} balances @param {boolean} isCut @returns {import('./guide.js').Advice} */
function narrateOpening(balances, isCut) {
  if (balances === undefined) return { fact: 'The balances have not been read yet', next: isCut ? 'Heal' : undefined };
  if (balances === null) return { fact: 'A transfer changes two registers. A transaction changes both or neither', next: openLabel };
  const total = balances.checking + balances.savings;
  return { fact: `The accounts hold ${total} in all, and no transfer or fault may change that`, next: moveLabel };
}
