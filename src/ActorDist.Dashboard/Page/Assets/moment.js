import { byName } from './model.js';
import { h } from './render.js';
import { drawRing, isAbsent, linkOf, ringLayout } from './ring.js';

// Draws one moment of a live cluster's history.

const [width, height] = [224, 108];
/** More nodes are drawn as a grid, with only the faulty links. */
const mostInRing = 9;

/**
 * @param {import('./history.js').Moment} moment
 * @param {{ selected?: string, select?: (node: string) => void, followed?: string, notes?: Map<string, string> }} options
 * `followed` is a shard. `notes` are shown under the nodes.
 */
export function drawMoment({ states, shards, coordinators, links }, { selected, select, followed, notes } = {}) {
  const names = Object.keys(states).sort(byName);
  const [labels, isRing] = [shortNames(names), names.length <= mostInRing];
  const cards = names.map((name, i) => {
    const [state, own] = [states[name], shards.filter(shard => shard.node === name)];
    const left = shards.filter(shard => shard.look === 'moved' && shard.from === name).length;
    const content = [
      h('title', {}, `${name}: ${state}, ${countOf(own.length)}`),
      own.length === 0 && left > 0 && h('text', { class: 'left', x: width / 2, y: 72 }, `${countOf(left)} moved away`),
      coordinators.includes(name) && drawBadge('coordinator', 'shard coordinator', -4),
      notes?.has(name) && drawBadge('note', notes.get(name) ?? '', height + 4),
    ];
    const running = own.filter(shard => shard.look === 'running' || shard.look === 'moved').length;
    const remark = state === 'up' && running > 0 && labels[i].length < 8 ? `, ${countOf(running)}` : '';
    return { name, state, label: labels[i], remark, content };
  });
  return drawRing(isRing ? ringLayout(names, width, height) : gridLayout(names), {
    cards, selected, select,
    shards: shards.map(shard => ({ ...shard, isFollowed: shard.id === followed })),
    link: (a, b) => {
      const link = linkOf(a, b, links[`${a}>${b}`], links[`${b}>${a}`]);
      if (link.look !== 'whole') return link;
      if (!isRing || isAbsent(states[a]) || isAbsent(states[b])) return null;
      return states[a] === 'up' && states[b] === 'up' ? link : { look: 'doubt' };
    },
  });
}

/** @param {number} shards */
export const countOf = shards => `${shards} shard${shards === 1 ? '' : 's'}`;

/** @param {string} kind @param {string} text @param {number} y */
function drawBadge(kind, text, y) {
  const length = text.length * 7.4 + 18;
  return h('g', { class: `badge ${kind}`, transform: `translate(${width / 2} ${y})` },
    h('rect', { x: -length / 2, y: -11, width: length, height: 22, rx: 11 }), h('text', { y: 5 }, text));
}

/** @param {string[]} names */
function gridLayout(names) {
  const columns = Math.round(Math.sqrt(names.length * 0.8));
  const places = new Map(names.map((name, i) =>
    [name, { x: (i % columns - (columns - 1) / 2) * (width + 24), y: Math.floor(i / columns) * (height + 34) }]));
  return { places, width, height };
}

/** Shortens host:port to the part that tells the members apart: the first label of the host, the port, or both. @param {string[]} names */
function shortNames(names) {
  const parts = names.map(name => /^(.*):(\d+)$/.exec(name)).filter(match => match !== null);
  const hosts = parts.map(([, host]) => (/^[\d.]+$/.test(host) ? host : host.split('.')[0]));
  const ports = parts.map(([, , port]) => `:${port}`);
  return [hosts, ports, hosts.map((host, i) => host + ports[i])].find(labels => new Set(labels).size === names.length) ?? names;
}
