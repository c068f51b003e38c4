import { islandsOf, ringOrder } from './islands.js';
import { byName } from './model.js';
import { h } from './render.js';
import { drawRing, isAbsent, isOutside, linkOf, ringLayout } from './ring.js';

// Draws one moment of a live cluster's history.

/** @typedef {import('./ring.js').Card} Card */

export const cardWidth = 224;
export const cardHeight = 108;
/** More nodes are drawn as a grid, with only the faulty links. */
const mostInRing = 9;
/** A disk, centred on the origin. */
export const replicaIcon = 'M-7-5a7 3 0 0 1 14 0v10a7 3 0 0 1-14 0zM-7-5a7 3 0 0 0 14 0M-7 0a7 3 0 0 0 14 0';

/**
 * @param {import('./history.js').Moment} moment
 * @param {{ selected?: string, select?: (node: string) => void, followed?: string, notes?: Map<string, string>, replicas?: string[],
 *   cards?: Card[], overlay?: (layout: import('./ring.js').Layout) => import('./render.js').Child[] }} options
 * `followed` is a shard. `notes` are shown under the nodes. `cards` are those of another layer, and replace the shards.
 */
export function drawMoment(moment, { selected, select, followed, notes, replicas = [], cards: layerCards, overlay } = {}) {
  const { links } = moment;
  const sorted = (layerCards ?? shardCards(moment, notes)).toSorted((a, b) => byName(a.name, b.name));
  const names = sorted.map(card => card.name);
  const states = Object.fromEntries(sorted.map(card => [card.name, card.state]));
  const labels = shortNames(names);
  const isRing = names.length <= mostInRing;
  const cards = sorted.map((card, i) => ({
    ...card,
    label: labels[i],
    remark: labels[i].length < 8 ? card.remark : '',
    content: [replicas.includes(card.name) && drawReplicaMark(), ...card.content ?? []],
  }));
  const islands = isRing ? islandsOf(names.filter(name => !isAbsent(states[name])), (a, b) => links[`${a}>${b}`] === 'cut') : [];
  const layout = isRing ? ringLayout(ringOrder(names, islands), cardWidth, cardHeight) : gridLayout(names);
  // The larger side calls the nodes of a smaller island unreachable, but their own links work.
  const isCutOff = (/** @type {string} */ state) => islands.length > 0 && (state === 'unreachable' || isOutside(state));
  const works = (/** @type {string} */ name) => states[name] === 'up' || isCutOff(states[name]);
  return drawRing(layout, {
    cards, selected, select, islands, overlay: overlay?.(layout),
    shards: layerCards ? [] : moment.shards.map(shard => ({ ...shard, isFollowed: shard.id === followed })),
    link: (a, b) => {
      const link = linkOf(a, b, links[`${a}>${b}`], links[`${b}>${a}`]);
      if (link.look !== 'whole') return link;
      if (!isRing || isAbsent(states[a]) || isAbsent(states[b])) return null;
      return works(a) && works(b) ? link : { look: 'doubt' };
    },
  });
}

/** @param {import('./history.js').Moment} moment @param {Map<string, string>} [notes] @returns {Card[]} */
function shardCards({ states, shards, coordinators }, notes) {
  return Object.entries(states).map(([name, state]) => {
    const own = shards.filter(shard => shard.node === name);
    const left = shards.filter(shard => shard.look === 'moved' && shard.from === name).length;
    const content = [
      h('title', {}, `${name}: ${state}, ${countOf(own.length)}`),
      own.length === 0 && left > 0 && h('text', { class: 'left', x: cardWidth / 2, y: 72 }, `${countOf(left)} moved away`),
      coordinators.includes(name) && drawBadge('coordinator', 'shard coordinator', -4),
      notes?.has(name) && drawBadge('note', notes.get(name) ?? '', cardHeight + 4),
    ];
    const running = own.filter(shard => shard.look === 'running' || shard.look === 'moved').length;
    return { name, state, remark: state === 'up' && running > 0 ? `, ${countOf(running)}` : '', content };
  });
}

function drawReplicaMark() {
  return h('path', { class: 'replica', d: replicaIcon, transform: 'translate(22 -5) scale(1.15)' }, h('title', {}, 'Replica'));
}

/** @param {number} shards */
const countOf = shards => `${shards} shard${shards === 1 ? '' : 's'}`;

/** @param {string} kind @param {string} text @param {number} y */
export function drawBadge(kind, text, y) {
  const length = text.length * 8.2 + 18;
  return h('g', { class: `badge ${kind}`, transform: `translate(${cardWidth / 2} ${y})` },
    h('rect', { x: -length / 2, y: -11, width: length, height: 22, rx: 11 }), h('text', { y: 5 }, text));
}

/** @param {string[]} names */
function gridLayout(names) {
  const columns = Math.round(Math.sqrt(names.length * 0.8));
  const places = new Map(names.map((name, i) =>
    [name, { x: (i % columns - (columns - 1) / 2) * (cardWidth + 24), y: Math.floor(i / columns) * (cardHeight + 34) }]));
  return { places, width: cardWidth, height: cardHeight };
}

/** Shortens host:port to the part that tells the members apart: the first label of the host, the port, or both. @param {string[]} names */
export function shortNames(names) {
  const parts = names.map(name => /^(.*):(\d+)$/.exec(name)).filter(match => match !== null);
  const hosts = parts.map(([, host]) => (/^[\d.]+$/.test(host) ? host : host.split('.')[0]));
  const ports = parts.map(([, , port]) => `:${port}`);
  return [hosts, ports, hosts.map((host, i) => host + ports[i])].find(labels => new Set(labels).size === names.length) ?? names;
}
