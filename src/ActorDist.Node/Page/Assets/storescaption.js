import { cutLabel } from './sides.js';

// What the lesson on the two stores says.

/** @typedef {import('./sides.js').Sides} Sides */
/**
 * @typedef {{ outcome: 'done' | 'failed' | 'unknown', value?: string, isStale?: boolean, isSilent?: boolean, reason?: string,
 *   ms: number }} StoreAnswer
 */
/**
 * @typedef {{ kind: 'read' | 'write', node: string, value?: string, cutOff: string[],
 *   register?: StoreAnswer, quorum?: StoreAnswer }} StoreOperation
 * One operation on both stores. `cutOff` is the minority at its start. A store has no answer while the client waits.
 */

/** @param {string} node */
export const writeLabel = node => `Write through ${node}`;
/** @param {string} node */
export const readLabel = node => `Read through ${node}`;

/** What one store did, as a predicate. @param {StoreOperation} operation @param {StoreAnswer} [answer] */
export function describeStoreAnswer({ kind, value }, answer) {
  if (!answer) return 'has not answered yet';
  if (answer.isSilent) return 'did not answer';
  if (answer.outcome === 'unknown') return `could not confirm “${value}”`;
  if (answer.outcome === 'failed') return kind === 'read' ? 'refused to answer' : `refused “${value}”`;
  if (kind === 'write') return `accepted “${value}”`;
  const found = answer.value === undefined ? 'found no value' : `answered “${answer.value}”`;
  return answer.isStale ? `${found}, which is stale` : found;
}

/** @param {StoreOperation | undefined} last @param {Sides} sides @returns {import('./guide.js').Advice} */
export function narrateStores(last, sides) {
  const isCut = sides.cutOff.length > 0;
  if (!last) {
    const fact = 'Each value goes to two stores: a register, which needs a majority, and a quorum store that needs only one replica';
    return { fact, next: writeLabel(sides.near) };
  }
  const { register, quorum } = last;
  if (!register || !quorum) return { fact: describeOperation(last) };
  if (isCut && last.cutOff.length === 0) {
    return { fact: `${sides.far} is cut off, so it will miss the next write`, next: writeLabel(sides.near) };
  }
  if (!isCut && last.cutOff.length > 0) return { fact: 'The network is whole again', next: readLabel(sides.far) };

  const fact = describeOperation(last);
  const isMinority = last.cutOff.includes(last.node);
  if (isMinority && register.outcome !== 'done' && !register.isSilent && quorum.outcome === 'done') {
    return { fact: `${fact}. Without a majority, the register stays consistent and the quorum store stays available`, next: 'Heal' };
  }
  const failure = [register, quorum].find(answer => answer.outcome !== 'done');
  if (failure) {
    const again = last.kind === 'read' ? readLabel(sides.far) : writeLabel(sides.near);
    return { fact: `${fact}: ${failure.reason}`, next: isCut ? 'Heal' : again };
  }
  if (isCut) return { fact: `${fact}, because ${last.node} is with the majority`, next: readLabel(sides.far) };
  if (quorum.isStale) return { fact: `${fact}. The read also repairs that copy`, next: readLabel(sides.far) };
  if (last.kind === 'write') return { fact, next: cutLabel(sides) };
  if (register.value !== quorum.value) return { fact: `${fact}. A write has reached only one of them`, next: writeLabel(sides.near) };
  return { fact: `${fact}. Without a partition, the two stores are hard to tell apart`, next: writeLabel(sides.near) };
}

/** @param {StoreOperation} operation */
function describeOperation(operation) {
  const register = describeStoreAnswer(operation, operation.register);
  const quorum = describeStoreAnswer(operation, operation.quorum);
  if (!operation.register && !operation.quorum) return `The client waits for both stores on ${operation.node}`;
  if (register === quorum) return `Through ${operation.node}, both stores ${register}`;
  return `Through ${operation.node}, the register ${register} and the quorum store ${quorum}`;
}
