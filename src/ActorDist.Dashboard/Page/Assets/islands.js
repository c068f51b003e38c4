import { h } from './render.js';

// The sides of a network partition, drawn as islands under the cards.

/** @typedef {{ x: number, y: number }} Point */

/**
 * The groups of nodes that working links join. Empty unless there are several.
 * @param {string[]} names the running nodes
 * @param {(a: string, b: string) => boolean} isCut whether the link from a to b drops everything
 */
export function islandsOf(names, isCut) {
  /** @type {string[][]} */
  let islands = [];
  for (const name of names) {
    const joined = islands.filter(island => island.some(other => !isCut(name, other) || !isCut(other, name)));
    islands = [...islands.filter(island => !joined.includes(island)), [...joined.flat(), name]];
  }
  return islands.length > 1 ? islands.map(island => names.filter(name => island.includes(name))) : [];
}

/** Reorders the ring if an island would otherwise cover the nodes of another. @param {string[]} names @param {string[][]} islands */
export function ringOrder(names, islands) {
  const sides = names.map(name => islands.findIndex(island => island.includes(name))).filter(side => side >= 0);
  const borders = sides.filter((side, i) => side !== sides.at(i - 1)).length;
  if (borders <= islands.length) return names;
  const sorted = islands.toSorted((a, b) => names.indexOf(a[0]) - names.indexOf(b[0]));
  return [...new Set([...sorted.flat(), ...names])];
}

/** @param {import('./ring.js').Layout} layout @param {string[][]} islands */
export function drawIslands({ places, width, height }, islands) {
  return islands.map(island => {
    const centres = island.flatMap(name => places.get(name) ?? []);
    const corners = centres.flatMap(({ x, y }) =>
      [-1, 1].flatMap(dx => [-1, 1].map(dy => ({ x: x + dx * width / 2, y: y + dy * height / 2 }))));
    const points = hullOf(corners).map(({ x, y }) => `${x},${y}`).join(' ');
    return h('g', { class: 'island', 'data-nodes': island.join(' ') },
      h('title', {}, `One side of the partition: ${island.join(', ')}`),
      h('polygon', { class: 'shore', points }), h('polygon', { points }));
  });
}

/** The convex hull, by Andrew's monotone chain. @param {Point[]} points */
function hullOf(points) {
  /** @type {(a: Point, b: Point, c: Point) => boolean} */
  const turnsLeft = (a, b, c) => (b.x - a.x) * (c.y - a.y) > (b.y - a.y) * (c.x - a.x);
  /** @param {Point[]} sorted */
  const half = sorted => {
    /** @type {Point[]} */
    const chain = [];
    for (const point of sorted) {
      while (chain.length > 1 && !turnsLeft(chain[chain.length - 2], chain[chain.length - 1], point)) chain.pop();
      chain.push(point);
    }
    return chain.slice(0, -1);
  };
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y);
  return [...half(sorted), ...half(sorted.toReversed())];
}
