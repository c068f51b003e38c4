import { deadLetterRow, rowsOf } from './actorgraph.js';
import { shorten } from './layers.js';
import { h } from './render.js';
import { drawCard } from './ring.js';

// Draws the Actors layer. The node in focus is on the left, with the arrows within it on its left side and those to the other nodes on its
// right. Each arrow has its own line beside that card, so no labels overlap.

/** @typedef {import('./actorgraph.js').ActorRow} ActorRow */
/** @typedef {import('./actorgraph.js').Arrow} Arrow */
/** @typedef {{ name: string, state: string, report?: import('./actorgraph.js').Report, note: string }} Member */
/** @typedef {{ row: ActorRow, top: number, height: number }} Band */
/** @typedef {{ member: Member, x: number, y: number, height: number, bands: Band[], omitted: number }} Box */
/** @typedef {{ select: (node: string) => void, narrow: (type: string) => void }} Clicks */

const width = 400;
const headHeight = 54;
const rowHeight = 24;
const labelHeight = 18;
const tipHeight = 9;
const labelWidth = 145;
const fanWidth = 100;
const laneWidth = 9;
const gap = 18;
/** @type {['count' | 'perSecond' | 'mailbox' | 'restarts', string, number][]} */
const columns = [['count', 'actors', 226], ['perSecond', 'msg/s', 276], ['mailbox', 'mailbox', 333], ['restarts', 'restarts', 390]];
const compact = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });

/** @param {Member[]} members @param {Arrow[]} arrows @param {import('./actorgraph.js').Focus} focus @param {Clicks} clicks */
export function drawActors(members, arrows, focus, clicks) {
  const boxes = members.map(member => boxOf(member, arrows, focus));
  const main = boxes.find(box => box.member.name === focus.node);
  const hasArrows = main !== undefined && members.some(member => member.report?.messages);
  if (hasArrows) placeBeside(main, boxes.filter(box => box !== main));
  else placeInColumns(boxes);

  const lines = hasArrows ? routeArrows(main, boxes, arrows) : [];
  const left = Math.min(hasArrows ? -labelWidth - 10 * laneWidth : 0, ...lines.map(line => line.left)) - 10;
  const right = Math.max(2 * width + gap, ...boxes.map(box => box.x + width)) + 10;
  const bottom = Math.max(0, ...boxes.map(box => box.y + box.height)) + 10;
  return h('svg', { class: 'actors', viewBox: `${left} -10 ${right - left} ${bottom + 10}`, role: 'group', 'aria-label': 'Actors by node' },
    h('g', {}, boxes.map(box => drawBox(box, box === main, focus.type, clicks))),
    h('g', {}, lines.map(drawArrow)));
}

/** @param {Member} member @param {Arrow[]} arrows @param {import('./actorgraph.js').Focus} focus @returns {Box} */
function boxOf(member, arrows, focus) {
  const { rows, omitted } = rowsOf(member.name, member.report, arrows, focus);
  let top = headHeight;
  const bands = rows.map(row => {
    const ports = member.name === focus.node ? portsOf(row.type, arrows) : { left: [], right: [] };
    const height = Math.max(rowHeight, heightOf(ports.left) + 6, heightOf(ports.right) + 6);
    top += height;
    return { row, top: top - height, height };
  });
  const hasFoot = omitted > 0 || member.note !== '';
  return { member, x: 0, y: 0, height: top + (hasFoot ? rowHeight + 4 : 6), bands, omitted };
}

/** The ends of arrows at the two sides of a row of the node in focus. @param {string} type @param {Arrow[]} arrows */
function portsOf(type, arrows) {
  /** @type {(way: Arrow['way'], end: 'from' | 'to', height: number) => { arrow: Arrow, end: 'from' | 'to', height: number }[]} */
  const at = (way, end, height) => arrows.filter(arrow => arrow.way === way && arrow[end] === type).map(arrow => ({ arrow, end, height }));
  return {
    left: [...at('within', 'to', tipHeight), ...at('within', 'from', labelHeight)],
    right: [...at('in', 'to', labelHeight), ...at('out', 'from', labelHeight)],
  };
}

/** @param {{ height: number }[]} parts */
function heightOf(parts) { return parts.reduce((total, part) => total + part.height, 0); }

/** @param {Box} main @param {Box[]} others */
function placeBeside(main, others) {
  let y = 0;
  for (const box of others) {
    box.x = main.x + width + labelWidth + fanWidth;
    box.y = y;
    y += box.height + gap;
  }
}

/** @param {Box[]} boxes */
function placeInColumns(boxes) {
  const bottoms = [0, 0, 0];
  boxes.forEach((box, index) => {
    const column = index % bottoms.length;
    box.x = column * (width + gap);
    box.y = bottoms[column];
    bottoms[column] += box.height + gap;
  });
}

/** @typedef {{ arrow: Arrow, path: string, left: number, label: { x: number, y: number, anchor: string } }} Line */

/** @param {Box} main @param {Box[]} boxes @param {Arrow[]} arrows @returns {Line[]} */
function routeArrows(main, boxes, arrows) {
  /** @type {Map<Arrow, { from: number, to: number }>} */
  const heights = new Map(arrows.map(arrow => [arrow, { from: 0, to: 0 }]));
  for (const band of main.bands) {
    for (const side of Object.values(portsOf(band.row.type, arrows))) {
      let y = band.top + (band.height - heightOf(side)) / 2 - 2;
      for (const port of side) {
        y += port.height;
        Object.assign(heights.get(port.arrow) ?? {}, { [port.end]: y });
      }
    }
  }
  const ends = [...heights].map(([arrow, { from, to }]) => ({ arrow, from, to }));
  return [
    ...routeWithin(ends.filter(({ arrow }) => arrow.way === 'within')),
    ...ends.filter(({ arrow }) => arrow.way !== 'within').map(({ arrow, from, to }) => routeBetween(arrow, from || to, boxes)),
  ];
}

/**
 * A short arrow takes an inner lane, and arrows that do not overlap share one.
 * @param {{ arrow: Arrow, from: number, to: number }[]} ends
 */
function routeWithin(ends) {
  /** @type {{ low: number, high: number, lane: number }[]} */
  const taken = [];
  return ends.toSorted((a, b) => Math.abs(a.from - a.to) - Math.abs(b.from - b.to)).map(({ arrow, from, to }) => {
    const low = Math.min(from, to);
    const high = Math.max(from, to);
    const busy = new Set(taken.filter(other => other.low <= high && other.high >= low).map(other => other.lane));
    let lane = 0;
    while (busy.has(lane)) lane++;
    taken.push({ low, high, lane });
    const x = -labelWidth - lane * laneWidth;
    const bend = Math.sign(to - from) * 4;
    const path = `M0 ${from}H${x + 4}Q${x} ${from} ${x} ${from + bend}V${to - bend}Q${x} ${to} ${x + 4} ${to}H0${tipAt(0, to, 1)}`;
    return { arrow, path, left: x, label: { x: -8, y: from - 4, anchor: 'end' } };
  });
}

/** @param {Arrow} arrow @param {number} y its height at the node in focus @param {Box[]} boxes @returns {Line} */
function routeBetween(arrow, y, boxes) {
  const isOut = arrow.way === 'out';
  const fork = width + labelWidth;
  const branches = boxes.filter(box => arrow.peers.includes(box.member.name)).flatMap(box => box.bands
    .filter(band => band.row.type === (isOut ? arrow.to : arrow.from))
    .map(band => {
      const end = box.y + band.top + band.height / 2 + (isOut ? -4 : 4);
      const middle = fork + fanWidth / 2 - 6;
      return `M${fork} ${y}C${middle} ${y} ${middle} ${end} ${box.x - 12} ${end}H${box.x}${isOut ? tipAt(box.x, end, 1) : ''}`;
    }));
  const path = `M${width} ${y}H${fork}${isOut ? '' : tipAt(width, y, -1)}${branches.join('')}`;
  return { arrow, path, left: 0, label: { x: width + 12, y: y - 4, anchor: 'start' } };
}

/** @param {number} x @param {number} y @param {1 | -1} direction */
function tipAt(x, y, direction) { return `M${x - 8 * direction} ${y - 3.5}L${x} ${y}L${x - 8 * direction} ${y + 3.5}`; }

/** @param {Line} line */
function drawArrow({ arrow, path, label }) {
  const { way, from, to, peers, messages, count, perSecond } = arrow;
  const where = { within: '', out: ` on ${peers.join(', ')}`, in: `, from ${peers.join(', ')}` }[way];
  const thickness = 1.2 + Math.min(1.6, Math.log10(1 + perSecond) * 0.5);
  return h('g', { class: 'flow', 'data-way': way, 'data-idle': perSecond === 0 && 'true', 'data-lost': to === deadLetterRow && 'true' },
    h('title', {}, `${from} to ${to}${where}: ${messages.join(', ')}. ${compact.format(perSecond)} per second, ${count} so far.`),
    h('path', { d: path, 'stroke-width': thickness }),
    h('text', { x: label.x, y: label.y, style: `text-anchor: ${label.anchor}` }, labelOf(messages)));
}

/** As many names as fit, and the number of the others. @param {string[]} messages */
function labelOf(messages) {
  const fitting = messages.filter((_, index) => index === 0 || messages.slice(0, index + 1).join(', ').length <= 15);
  const rest = messages.length > fitting.length ? ` +${messages.length - fitting.length}` : '';
  return shorten(fitting.join(', '), 18 - rest.length) + rest;
}

/** @param {Box} box @param {boolean} isMain @param {string} narrowed @param {Clicks} clicks */
function drawBox({ member, x, y, height, bands, omitted }, isMain, narrowed, clicks) {
  const { name, state, report, note } = member;
  const shown = columns.filter(([figure]) => report?.actors.some(row => typeof row[figure] === 'number'));
  const foot = [omitted > 0 && `${omitted} more types`, note].filter(Boolean).join('. ');
  const content = [
    ...shown.map(([, title, right]) => h('text', { class: 'heading', x: right, y: headHeight - 6 }, title)),
    ...bands.map(band => drawRow(band, band.row.type === narrowed, isMain && report?.messages ? clicks.narrow : undefined)),
    h('text', { class: 'foot', x: 12, y: height - 10 }, foot),
  ];
  const layout = { places: new Map([[name, { x: x + width / 2, y: y + height / 2 }]]), width, height };
  return drawCard(layout, { name, state, content }, isMain, isMain ? undefined : clicks.select);
}

/** @param {Band} band @param {boolean} isNarrowed @param {(type: string) => void} [narrow] */
function drawRow({ row, top, height }, isNarrowed, narrow) {
  const y = top + height / 2 + 5;
  const button = narrow && {
    tabindex: 0, role: 'button', 'aria-pressed': String(isNarrowed), onclick: () => narrow(row.type),
    onkeydown: (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      narrow(row.type);
    },
  };
  const figures = columns.map(([figure, , right]) => {
    const value = row[figure];
    const isAlarming = (figure === 'restarts' || figure === 'mailbox') && value !== 0;
    return value !== undefined && h('text', { class: isAlarming ? 'figure warn' : 'figure', x: right, y }, compact.format(value));
  });
  const isQuiet = row.isAkkas || row.type.startsWith('(');
  return h('g', { class: 'row', 'data-type': row.type, 'data-narrowed': isNarrowed && 'true', ...button },
    h('title', {}, row.type),
    h('rect', { x: 2, y: top, width: width - 4, height }),
    h('path', { d: `M2 ${top}H${width - 2}` }),
    h('text', { class: isQuiet ? 'type faint' : 'type', x: 12, y }, shorten(row.type, 20)),
    figures);
}
