import { cardHeight, cardWidth } from './moment.js';
import { h } from './render.js';

// The phi gauge under a silent node's card.

/** @typedef {import('./gossip.js').Suspicion} Suspicion */

/**
 * The highest suspicion of a node, if most of its observers miss it. Otherwise a partition would mark the nodes on both sides.
 * @template {{ node: string, phi: number, isLate: boolean }} T
 * @param {string} node
 * @param {T[]} readings
 */
export function worstSuspicion(node, readings) {
  const own = readings.filter(reading => reading.node === node);
  const late = own.filter(reading => reading.isLate);
  return late.length * 2 > own.length ? late.sort((a, b) => b.phi - a.phi)[0] : undefined;
}

/** @param {Suspicion} suspicion */
export const describePhi = ({ phi, threshold }) => (phi < threshold ? phi.toFixed(1) : `≥ ${threshold}`);

/** @param {Suspicion} suspicion */
export function drawPhi(suspicion) {
  const { observer, phi, threshold, silentMs } = suspicion;
  const width = cardWidth - 16;
  const detail = phi < threshold ? ` of ${threshold}, silent ${(silentMs / 1000).toFixed(1)} s` : ', the threshold';
  return h('g', { class: 'phi', transform: `translate(8 ${cardHeight - 6})`, 'data-phi': phi },
    h('title', {}, `The failure detector of ${observer}`),
    h('rect', { class: 'scale', width, height: 21, rx: 5 }),
    h('rect', { class: 'gauge', x: 1, y: 1, width: (width - 2) * phi / threshold, height: 19, rx: 4 }),
    h('text', { x: width / 2, y: 16 }, `phi ${describePhi(suspicion)}${detail}`));
}
