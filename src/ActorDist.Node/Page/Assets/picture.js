import { h } from './render.js';
import { sortedNames } from './recording.js';

// The nodes of a recording at one moment. Red and green show health only. Nodes that hold the same value share a tint.

/** @typedef {import('./recording.js').Recording} Recording */
/** @typedef {Map<string, { x: number, y: number }>} Places */

const [cardWidth, cardHeight] = [184, 96];
const tints = 5;

/**
 * @param {Recording} recording
 * @param {number} time
 * @param {string} selected the node whose view is shown, or empty
 * @param {(node: string) => void} select
 */
export function drawPicture(recording, time, selected, select) {
  const { nodes } = recording;
  const spread = Math.max(1, nodes.length / 6);
  const angles = nodes.map((_, i) => i / nodes.length * 2 * Math.PI);
  const [widest, lowest] = [Math.max(0.5, ...angles.map(Math.sin)), Math.max(1, ...angles.map(angle => 1 - Math.cos(angle)))];
  /** @type {Places} */
  const places = new Map(nodes.map((node, i) =>
    [node, { x: Math.sin(angles[i]) / widest * 260 * spread, y: (1 - Math.cos(angles[i])) / lowest * 390 * spread }]));
  const [width, height] = [520 * spread + cardWidth + 16, 390 * spread + cardHeight + 16];
  const observer = recording.all('sees').length > 0 ? selected : '';
  return h('svg', { viewBox: `${-width / 2} ${-cardHeight / 2 - 8} ${width} ${height}`, role: 'group', 'aria-label': 'Nodes and links' },
    h('g', {}, drawLinks(recording, time, places)),
    h('g', {}, [...places].map(([node, { x, y }]) => {
      const state = recording.state(node, time, observer);
      return h('g', {
        class: 'card', transform: `translate(${x - cardWidth / 2} ${y - cardHeight / 2})`, tabindex: 0, role: 'button',
        'aria-pressed': String(node === selected), 'data-node': node, 'data-state': state,
        onclick: () => select(node),
        onkeydown: (/** @type {KeyboardEvent} */ event) => {
          if (event.key !== 'Enter' && event.key !== ' ') return;
          event.preventDefault();
          select(node);
        },
      }, drawCard(recording, time, node, state));
    })),
    h('g', {}, drawShards(recording, time, places)),
    h('g', {}, drawMessages(recording, time, places)));
}

/** @param {Recording} recording @param {number} time @param {string} node @param {string} state */
function drawCard(recording, time, node, state) {
  const seen = recording.nodes.flatMap(other => recording.latest('sees', time, node, other)?.text ?? []);
  const view = recording.isNarrated || state === 'dead' || seen.length === 0 ? '' : `sees ${seen.filter(each => each === 'up').length} of ${seen.length} up`;
  const { text = '', detail = view, value } = recording.latest('holds', time, node) ?? {};
  const was = recording.faults.findLast(({ to, shape }) => to < time && shape?.effect === 'dead' && shape.targets.includes(node)) && 'killed';
  const values = [...new Set(recording.all('holds').filter(mark => mark.text && mark.value === undefined).map(mark => mark.text))];
  const fit = (/** @type {string} */ line, /** @type {number} */ size) => Math.min(size, 1.6 * cardWidth / line.length);
  return [
    h('rect', { class: `body tint${values.indexOf(text) % tints}`, width: cardWidth, height: cardHeight, rx: 12 }),
    h('text', { class: 'name', x: 12, y: 26 }, node),
    h('text', { class: 'state', x: cardWidth - 12, y: 25 }, `${state === 'up' ? '●' : state === 'dead' ? '✕' : '◆'} ${state}${state === 'up' && was ? `, was ${was}` : ''}`),
    h('text', { class: 'holds', x: cardWidth / 2, y: detail || value !== undefined ? 58 : 66, 'font-size': fit(text, 24) }, text),
    detail && h('text', { x: cardWidth / 2, y: 83, 'font-size': fit(detail, 18) }, detail),
    value !== undefined && h('rect', { class: 'track', x: 12, y: 70, width: cardWidth - 24, height: 14, rx: 4 }),
    value !== undefined && h('rect', { class: 'gauge', x: 12, y: 70, width: (cardWidth - 24) * Math.min(value, 1), height: 14, rx: 4 }),
  ];
}

/** @param {Recording} recording @param {number} time @param {Places} places */
function drawLinks(recording, time, places) {
  const lastCut = recording.faults.findLast(fault => fault.shape?.effect === 'cut' && fault.from <= time);
  return [...places].flatMap(([from, a], i, all) => all.slice(i + 1).map(([to, b]) => {
    const [there, back] = [recording.effect(`${from}>${to}`, time), recording.effect(`${to}>${from}`, time)];
    if ([from, to].some(node => recording.state(node, time) === 'dead')) return null;
    // The result stays on screen after the heal, and it makes sense only with the partition that caused it.
    const wasCut = lastCut?.shape?.targets.some(link => link === `${from}>${to}` || link === `${to}>${from}`);
    const look = there === 'cut' || back === 'cut' ? 'cut' : there || back ? 'slow' : wasCut ? 'healed' : 'whole';
    const label = look === 'healed' ? 'was cut' : look !== 'cut' ? there ?? back
      : there === back ? '✕' : there === 'cut' ? `${from} ✕→ ${to}` : `${to} ✕→ ${from}`;
    return h('g', { class: 'edge', 'data-look': look },
      h('line', { x1: a.x, y1: a.y, x2: b.x, y2: b.y }), h('text', { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 + 6 }, label));
  }));
}

/** A shard without a host stays, hollow, on its last one. @param {Recording} recording @param {number} time @param {Places} places */
function drawShards(recording, time, places) {
  const reports = recording.all('shards').filter(mark => mark.at <= time && mark.text);
  const hosts = new Map(reports.flatMap(mark => mark.text.split(' ').map(shard => [shard, mark.subject])));
  const shards = sortedNames(hosts.keys());
  return shards.map(shard => {
    const host = hosts.get(shard) ?? '';
    const { x, y } = places.get(host) ?? { x: 0, y: 0 };
    const slot = shards.filter(other => hosts.get(other) === host).indexOf(shard);
    const isHosted = recording.latest('shards', time, host)?.text.split(' ').includes(shard);
    const hasMoved = reports.some(mark => mark.subject !== host && mark.text.split(' ').includes(shard));
    return h('rect', {
      class: `shard ${!isHosted ? 'orphan' : hasMoved ? 'series1' : 'series0'}`, width: 14, height: 14, rx: 3,
      style: `transform: translate(${x - 82 + slot % 10 * 16.6}px, ${y - 10 + Math.floor(slot / 10) * 18}px)`,
    });
  });
}

/** @param {Recording} recording @param {number} time @param {Places} places */
function drawMessages(recording, time, places) {
  const messages = recording.all('message');
  const kinds = [...new Set(messages.map(mark => mark.text.split(' ')[0]))];
  return messages.map(({ at, until = at, subject, target, text }) => {
    const [a, b] = [places.get(subject), places.get(target)];
    if (!a || !b || a === b || time < at || time >= until) return null;
    // From edge to edge, and on its own side of the link.
    const [dx, dy] = [b.x - a.x, b.y - a.y];
    const edge = Math.min(cardWidth / 2 / Math.abs(dx), cardHeight / 2 / Math.abs(dy));
    const [part, side, width] = [edge + (1 - 2 * edge) * (time - at) / (until - at), 12 / Math.hypot(dx, dy), text.length * 10 + 20];
    return h('g', {
      class: `packet series${kinds.indexOf(text.split(' ')[0]) % tints}`,
      transform: `translate(${a.x + dx * part - dy * side} ${a.y + dy * part + dx * side})`,
    }, h('rect', { x: -width / 2, y: -14, width, height: 28, rx: 14 }), h('text', { y: 6 }, text));
  }).filter(Boolean);
}
