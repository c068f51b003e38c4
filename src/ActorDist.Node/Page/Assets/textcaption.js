import { cutLabel } from './sides.js';

// What the lesson on shared text says.

/**
 * @param {string[]} texts the copies of the nodes that answer
 * @param {boolean} hasDiverged whether they differed during the latest partition
 * @param {import('./sides.js').Sides} sides @returns {import('./guide.js').Advice}
 */
export function narrateText(texts, hasDiverged, sides) {
  const { near, far, farWriter, cutOff } = sides;
  const isSame = new Set(texts).size <= 1;
  if (cutOff.length > 0) {
    if (!isSame) return { fact: 'The copies differ, because a node accepts edits without asking any other', next: 'Heal' };
    if (farWriter === near) return { fact: `${far} is cut off. Type here, and in the same lesson on a dashboard across the partition` };
    return { fact: `${far} is cut off from ${near}. Type something different into each editor` };
  }
  if (hasDiverged && !isSame) return { fact: 'The network is whole again, and the nodes exchange the edits that they missed' };
  if (hasDiverged) return { fact: 'The copies have merged by themselves. Every node has the edits of both sides, in the same order' };
  if (texts.every(text => text === '')) return { fact: 'Two editors share one text, which is a CRDT. Type into either of them' };
  return { fact: 'Each edit is stored on the editor’s node first, and then spreads to the others', next: cutLabel(sides) };
}
