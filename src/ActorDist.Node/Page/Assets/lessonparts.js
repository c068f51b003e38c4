import { call } from './call.js';
import { h } from './render.js';

// What the lessons of the Data view have in common.

/** @typedef {import('./render.js').Child} Child */
/** @typedef {import('./sides.js').Sides} Sides */
/**
 * @typedef {object} Bench What the view gives a lesson.
 * @property {(node: string) => string} baseOf the address of a node's routes
 * @property {(kind: string, text: string, outcome: string) => void} log adds a line to "What happened"
 */
/**
 * @typedef {object} Lesson
 * @property {string} title
 * @property {string} legend what the cards show
 * @property {boolean} usesPartition
 * @property {(sides: Sides) => import('./guide.js').Action[]} actions
 * @property {(sides: Sides, copies: Map<string, string[]>) => import('./guide.js').Advice} narrate `copies` has the lines of each card
 * @property {(sides: Sides) => Child[]} drawPanel
 * @property {(sides: Sides) => import('./route.js').Client[]} clients
 * @property {(node: string) => Promise<string[] | undefined>} readCard the lines of a node's card, or undefined if it does not answer
 * @property {(sides: Sides) => Promise<unknown>} [refresh] is called repeatedly while the lesson is shown
 */

/** A node's own copy of a key, which is '' if it has none. @param {string} base @param {string} type @param {string} key */
export async function readCopy(base, type, key) {
  const { outcome, body } = await call('GET', `${base}/cluster/local-copy?${new URLSearchParams({ type, key })}`);
  return outcome === 'done' ? String(body.values[0]?.text ?? '') : undefined;
}

/** @param {{ id: string, title: string, value: string, note: Child, look?: string }} tile `look` is good, warn or bad */
export function drawTile({ id, title, value, note, look }) {
  return h('div', { id, class: 'tile', 'data-look': look }, h('h3', {}, title), h('strong', {}, value), h('p', {}, note));
}
