import { changesOf, sequenceOf, splicesOf } from './changes.js';

// Texts whose UTF-16 units carry their IDs from the CRDT. An ID is the same on every node, also after a restart.

/** @import { Splice } from './changes.js' */
/** @typedef {{ id: string, unit: string }} Character */

/** @type {(characters: Character[]) => string} */
export const textOf = characters => characters.map(each => each.unit).join('');

/** @type {(text: string, runs: string[]) => Character[]} A run is `author:number:length`. */
export const identify = (text, runs) => runs.flatMap(run => {
  const [author, first, length] = run.split(':');
  return Array.from({ length: +length }, (_, i) => `${author}:${+first + i}`);
}).map((id, i) => ({ id, unit: text[i] }));

/**
 * @param {Character[]} characters
 * @param {Splice[]} sequence Each applies to the result of the one before it.
 * @param {string[]} runs The IDs of the new characters, in text order.
 */
export function patch(characters, sequence, runs) {
  const splices = splicesOf(sequenceOf(characters, sequence));
  const added = identify(splices.map(each => each.insert).join(''), runs);
  const parts = [];
  let next = 0;
  for (const splice of splices) {
    parts.push(characters.slice(next, splice.index), added.splice(0, splice.insert.length));
    next = splice.index + splice.delete;
  }
  return parts.flat().concat(characters.slice(next));
}

/**
 * The changes between two texts, by ID.
 * @param {Character[]} from
 * @param {Character[]} to
 */
export function changesBetween(from, to) {
  let [next, fromEnd, toEnd] = [0, from.length, to.length];
  while (next < Math.min(fromEnd, toEnd) && from[next].id === to[next].id) next++;
  while (next < Math.min(fromEnd, toEnd) && from[fromEnd - 1].id === to[toEnd - 1].id) [fromEnd, toEnd] = [fromEnd - 1, toEnd - 1];
  const places = new Map(from.slice(next, fromEnd).map(({ id }, i) => [id, next + i]));
  const splices = [];
  let insert = '';
  for (const { id, unit } of to.slice(next, toEnd)) {
    const place = places.get(id) ?? -1;
    if (place < next) {
      insert += unit;
      continue;
    }
    if (insert || place > next) splices.push({ index: next, delete: place - next, insert });
    [next, insert] = [place + 1, ''];
  }
  return changesOf(from, [...splices, { index: next, delete: fromEnd - next, insert }]);
}
