import { drawIslands } from './islands.js';
import { h } from './render.js';

// The drawing of a cluster that the dashboards, the tour and the reports share. Red and green show health only.

/** @typedef {import('./render.js').Child} Child */
/** @typedef {{ name: string, state: string, label?: string, remark?: string, tint?: number, content?: Child[] }} Card */
/** @typedef {{ id: string, node: string, look: string, from?: string, since?: number, isFollowed?: boolean }} Shard */
/** @typedef {{ look: string, label?: string }} Link */
/** @typedef {{ places: Map<string, { x: number, y: number }>, width: number, height: number }} Layout The centres and size of the cards. */

/** @type {Record<string, string>} */
const shardLooks = { running: 'in place', orphan: 'orphaned', moved: 'moved', unknown: 'not reported' };
/** An animation repaints the whole drawing for each frame. */
const mostAnimated = 300;

/** @param {string} state */
export const isAbsent = state => ['dead', 'gone', 'stopped'].includes(state);

/** Whether a node runs, but has to wait before it can join. @param {string} state */
export const isOutside = state => ['awaiting-majority', 'awaiting-links'].includes(state);

/** @param {string[]} names @param {number} width @param {number} height @returns {Layout} */
export function ringLayout(names, width, height) {
  const spread = Math.max(1, names.length / 6);
  const angles = names.map((_, i) => i / names.length * 2 * Math.PI);
  const [widest, lowest] = [Math.max(0.5, ...angles.map(Math.sin)), Math.max(1, ...angles.map(angle => 1 - Math.cos(angle)))];
  const places = new Map(names.map((name, i) =>
    [name, { x: Math.sin(angles[i]) / widest * 260 * spread, y: (1 - Math.cos(angles[i])) / lowest * 390 * spread }]));
  return { places, width, height };
}

/** The link for the faults in its two directions. @param {string} a @param {string} b @param {string} [there] @param {string} [back] */
export function linkOf(a, b, there, back) {
  if (there !== 'cut' && back !== 'cut') return { look: there || back ? 'slow' : 'whole', label: there ?? back };
  return { look: 'cut', label: there === back ? '✕' : there === 'cut' ? `${a} ✕→ ${b}` : `${b} ✕→ ${a}` };
}

/**
 * @param {Layout} layout
 * @param {{ cards: Card[], shards: Shard[], link: (a: string, b: string) => Link | null, islands?: string[][], overlay?: Child[],
 *   selected?: string, select?: (node: string) => void }} scene
 * The shards must keep their order between calls, so that a move is animated.
 */
export function drawRing(layout, { cards, shards, link, islands = [], overlay = [], selected, select }) {
  const { places, width, height } = layout;
  const centres = [...places.values()];
  const [right, bottom] = [Math.max(260, ...centres.map(({ x }) => Math.abs(x))), Math.max(390, ...centres.map(({ y }) => y))];
  const viewBox = `${-right - width / 2 - 11} ${-height / 2 - 16} ${2 * right + width + 22} ${bottom + height + 32}`;
  const islandOf = (/** @type {string} */ name) => islands.find(island => island.includes(name));
  const edges = [...places].flatMap(([from, a], i, all) => all.slice(i + 1).flatMap(([to, b]) => {
    const edge = link(from, to);
    const isAcross = islandOf(from) !== islandOf(to);
    return !edge ? [] : h('g', { class: isAcross ? 'edge across' : 'edge', 'data-look': edge.look },
      h('line', { x1: a.x, y1: a.y, x2: b.x, y2: b.y }), h('text', { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 + 6 }, edge.label));
  }));
  return h('svg', { viewBox, role: 'group', 'aria-label': 'Nodes and links' },
    h('g', {}, drawIslands(layout, islands)),
    h('g', {}, edges),
    h('g', {}, cards.map(card => drawCard(layout, card, card.name === selected, select))),
    h('g', { class: shards.length <= mostAnimated && 'animated' }, drawTiles(layout, shards)),
    h('g', {}, overlay));
}

/** @param {Shard[]} shards @param {number} total the number of shards in the region, if it is known */
export function drawLegend(shards, total = 0) {
  return h('p', { class: 'legend' }, h('b', {}, 'Shards'), Object.entries(shardLooks).map(([look, words]) => {
    const count = shards.filter(shard => shard.look === look).length + (look === 'unknown' ? Math.max(0, total - shards.length) : 0);
    return (look !== 'unknown' || count > 0) && h('span', {}, h('i', { class: look }), `${count} ${words}`);
  }));
}

/** @param {Shard} shard */
export const describeShard = ({ id, node, look, from }) =>
  `Shard ${id}: ${look === 'moved' ? `moved from ${from} to` : look === 'running' ? 'on' : `${shardLooks[look]}, last on`} ${node}`;

/** @param {Layout} layout @param {Card} card @param {boolean} isSelected @param {(node: string) => void} [select] */
export function drawCard({ places, width, height }, card, isSelected, select) {
  const { name, state, label = name, remark = '', tint = -1, content = [] } = card;
  const { x, y } = places.get(name) ?? { x: 0, y: 0 };
  const button = select && {
    tabindex: 0, role: 'button', 'aria-pressed': String(isSelected), onclick: () => select(name),
    onkeydown: (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      select(name);
    },
  };
  const transform = `translate(${x - width / 2} ${y - height / 2})`;
  const status = `${state === 'up' ? '●' : isAbsent(state) ? '✕' : '◆'} ${state}${remark}`;
  const fontSize = Math.max(9, Math.min(22, 1.8 * (width - 24 - 8 * status.length) / label.length));
  return h('g', { class: 'card', transform, 'data-node': name, 'data-state': state, ...button },
    isSelected && h('rect', { class: 'halo', x: -6, y: -6, width: width + 12, height: height + 12, rx: 17 }),
    h('rect', { class: `body tint${tint}`, width, height, rx: 12 }),
    h('text', { class: 'name', x: 12, y: 26, 'font-size': label.length > 3 ? fontSize : 22 }, label),
    h('text', { class: 'state', x: width - 12, y: 25 }, status),
    content);
}

/**
 * The size of the tiles, and the top left corner of each. Tiles shrink until the fullest card holds all of its own.
 * @param {Layout} layout @param {Shard[]} shards
 */
export function tileLayout({ places, width, height }, shards) {
  const [slots, counts] = [new Map(), new Map()];
  for (const { id, node } of shards.toSorted((a, b) => (a.since ?? 0) - (b.since ?? 0))) {
    slots.set(id, counts.get(node) ?? 0);
    counts.set(node, slots.get(id) + 1);
  }
  const most = Math.max(0, ...counts.values());
  let columns = 7;
  while (columns * Math.floor((height - 40) * columns / (width - 20)) < most) columns++;
  const pitch = (width - 20) / columns;
  const corners = shards.map(shard => {
    const [place, slot] = [places.get(shard.node), slots.get(shard.id)];
    const [column, row] = [slot % columns, Math.floor(slot / columns)];
    return place && { x: place.x - width / 2 + 12 + column * pitch, y: place.y - height / 2 + 36 + row * pitch };
  });
  return { size: pitch * 0.87, corners };
}

/** @param {Layout} layout @param {Shard[]} shards */
function drawTiles(layout, shards) {
  const { size, corners } = tileLayout(layout, shards);
  return shards.map((shard, i) => {
    if (!corners[i]) return null;
    const { x, y } = corners[i];
    // The lab names an application's shards REGION/ID.
    const label = shard.id.slice(shard.id.lastIndexOf('/') + 1);
    const isNumbered = size > 16 && label.length < 3 && layout.places.size < 10;
    return h('g', {
      class: `shard ${shard.look}${shard.isFollowed ? ' followed' : ''}`, 'data-shard': shard.id, 'data-owner': shard.node,
      style: `transform: translate(${x}px, ${y}px)`,
    },
    h('rect', { width: size, height: size, rx: size / (shard.look === 'moved' ? 2 : 6) }),
    isNumbered && h('text', { class: size < 24 && 'small', x: size / 2, y: size * 0.7, 'font-size': size * 0.56 }, label));
  });
}
