// @ts-expect-error The untyped library is served from the Vendor folder.
import { ChangeSet, Text } from './codemirror-state.js';

// Converts between strings, the node's splices and CodeMirror's change sets. Positions are UTF-16 units.

/** @typedef {{ index: number, delete: number, insert: string }} Splice */
/**
 * @typedef {object} Changes The members of CodeMirror's ChangeSet that the editor uses.
 * @property {boolean} empty
 * @property {number} newLength
 * @property {(next: Changes) => Changes} compose
 * @property {(concurrent: Changes, before?: boolean) => Changes} map
 * @property {(position: number, side: number) => number} mapPos
 * @property {(from: number, to: number) => boolean | 'cover'} touchesRange
 * @property {(text: object) => object} apply
 * @property {(text: object) => Changes} invert
 * @property {(visit: (from: number, to: number, newFrom: number, newTo: number, insert: object) => void) => void} iterChanges
 */

/** @type {(text: { length: number }, splices?: Splice[]) => Changes} All positions refer to `text`. */
export const changesOf = (text, splices = []) =>
  ChangeSet.of(splices.map(each => ({ from: each.index, to: each.index + each.delete, insert: each.insert })), text.length, '\n');

/** @type {(text: { length: number }, splices: Splice[]) => Changes} Each splice applies to the result of the one before it. */
export const sequenceOf = (text, splices) =>
  splices.reduce((all, splice) => all.compose(changesOf({ length: all.newLength }, [splice])), changesOf(text));

/** @type {(text: string, changes: Changes) => string} */
export const apply = (text, changes) => changes.apply(Text.of(text.split('\n'))).toString();

/** @type {(text: string, changes: Changes) => Changes} */
export const invert = (text, changes) => changes.invert(Text.of(text.split('\n')));

/** @param {Changes} changes */
export function splicesOf(changes) {
  /** @type {Splice[]} */
  const splices = [];
  changes.iterChanges((from, to, _newFrom, _newTo, insert) => splices.push({ index: from, delete: to - from, insert: `${insert}` }));
  return splices;
}

/**
 * The smallest single splice between two texts. It never splits a surrogate pair.
 * @param {string} from
 * @param {string} to
 * @param {number} caret The position after the edit. It tells which of several equal characters was typed or deleted.
 * @returns {Splice}
 */
export function difference(from, to, caret = to.length) {
  const shorter = Math.min(from.length, to.length);
  const splitsPair = (/** @type {number} */ index) => (from.codePointAt(index - 1) ?? 0) > 0xFFFF;
  let [start, end] = [0, 0];
  const matchEnd = (/** @type {number} */ most) => {
    while (end < most && from.at(-1 - end) === to.at(-1 - end)) end++;
    if (splitsPair(from.length - end)) end--;
  };
  matchEnd(Math.min(shorter, to.length - caret));
  while (start < shorter - end && from[start] === to[start]) start++;
  if (splitsPair(start)) start--;
  matchEnd(shorter - start);
  return { index: start, delete: from.length - end - start, insert: to.slice(start, to.length - end) };
}
