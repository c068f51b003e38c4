import { islandsOf } from './islands.js';
import { h } from './render.js';
import { sortedNames } from './recording.js';
import { drawLegend, drawRing, linkOf, ringLayout } from './ring.js';

// The nodes of a recording at one moment. Nodes that hold the same value share a tint.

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
  const layout = ringLayout(recording.nodes, cardWidth, cardHeight);
  const observer = recording.all('sees').length > 0 ? selected : '';
  const shards = shardsAt(recording, time);
  const running = recording.nodes.filter(node => recording.state(node, time) !== 'dead');
  return [
    drawRing(layout, {
      cards: recording.nodes.map(node => cardAt(recording, time, node, recording.state(node, time, observer))),
      link: (from, to) => linkAt(recording, time, from, to),
      islands: islandsOf(running, (from, to) => recording.effect(`${from}>${to}`, time) === 'cut'),
      overlay: drawMessages(recording, time, layout.places),
      shards, selected, select,
    }),
    shards.length > 0 && drawLegend(shards),
  ];
}

/** @param {Recording} recording @param {number} time @param {string} node @param {string} state */
function cardAt(recording, time, node, state) {
  const seen = recording.nodes.flatMap(other => recording.latest('sees', time, node, other)?.text ?? []);
  const view = recording.isNarrated || state === 'dead' || seen.length === 0 ? '' : `sees ${seen.filter(each => each === 'up').length} of ${seen.length} up`;
  const { text = '', detail = view, value } = recording.latest('holds', time, node) ?? {};
  const was = recording.faults.findLast(({ to, shape }) => to < time && shape?.effect === 'dead' && shape.targets.includes(node)) && 'killed';
  const values = [...new Set(recording.all('holds').filter(mark => mark.text && mark.value === undefined).map(mark => mark.text))];
  const fit = (/** @type {string} */ line, /** @type {number} */ size) => Math.min(size, 1.6 * cardWidth / line.length);
  const content = [
    h('text', { class: 'holds', x: cardWidth / 2, y: detail || value !== undefined ? 58 : 66, 'font-size': fit(text, 24) }, text),
    detail && h('text', { x: cardWidth / 2, y: 83, 'font-size': fit(detail, 18) }, detail),
    value !== undefined && h('rect', { class: 'track', x: 12, y: 70, width: cardWidth - 24, height: 14, rx: 4 }),
    value !== undefined && h('rect', { class: 'gauge', x: 12, y: 70, width: (cardWidth - 24) * Math.min(value, 1), height: 14, rx: 4 }),
  ];
  return { name: node, state, remark: state === 'up' && was ? `, was ${was}` : '', tint: values.indexOf(text) % tints, content };
}

/** @param {Recording} recording @param {number} time @param {string} from @param {string} to */
function linkAt(recording, time, from, to) {
  if ([from, to].some(node => recording.state(node, time) === 'dead')) return null;
  const link = linkOf(from, to, recording.effect(`${from}>${to}`, time), recording.effect(`${to}>${from}`, time));
  // The result stays on screen after the heal, and it makes sense only with the partition that caused it.
  const lastCut = recording.faults.findLast(fault => fault.shape?.effect === 'cut' && fault.from <= time);
  const wasCut = lastCut?.shape?.targets.some(target => target === `${from}>${to}` || target === `${to}>${from}`);
  return link.look === 'whole' && wasCut ? { look: 'healed', label: 'was cut' } : link;
}

/** A shard without a host stays on its last one. @param {Recording} recording @param {number} time */
function shardsAt(recording, time) {
  const reports = recording.all('shards').filter(mark => mark.at <= time && mark.text);
  const hosts = new Map(reports.flatMap(mark => mark.text.split(' ').map(shard => [shard, mark.subject])));
  const shards = sortedNames(hosts.keys());
  return shards.map(shard => {
    const host = hosts.get(shard) ?? '';
    const isHosted = recording.latest('shards', time, host)?.text.split(' ').includes(shard);
    const hasMoved = reports.some(mark => mark.subject !== host && mark.text.split(' ').includes(shard));
    return { id: shard, node: host, look: !isHosted ? 'orphan' : hasMoved ? 'moved' : 'running' };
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
