import { shorten } from './layers.js';
import { h } from './render.js';
import { sortedNames } from './recording.js';

// The sequence diagram of the dashboard, the tour and the reports: a line per node, an arrow per message, and time going down.

/**
 * A message, or a local action if it has no receiver. Times are logical, and only their order counts.
 * A local action with voters is a consensus round.
 * @typedef {{ from: string, to?: string, text: string, sent: number, received?: number, problem?: string, voters?: string[] }} Row
 */

const [rowHeight, headHeight, letterWidth] = [27, 26, 7.6];

/** @param {Row} row */
const isLocal = row => !row.to || row.to === row.from;

/** @param {Row} row */
const sentenceOf = row => `${row.from}${isLocal(row) ? '' : ` to ${row.to}`}: ${row.text}${row.problem ? ` (${row.problem})` : ''}`;

/** Each send has its own row. An arrival is below its send, and below everything that its node did before. @param {Row[]} rows */
function placeRows(rows) {
  const placed = rows.map(row => ({ row, start: 0, end: 0 }));
  const moments = placed.flatMap(place => [
    { place, time: place.row.sent, isArrival: false },
    ...typeof place.row.received === 'number' && !isLocal(place.row) ? [{ place, time: place.row.received, isArrival: true }] : [],
  ]).sort((a, b) => a.time - b.time);
  /** @type {Map<string | undefined, number>} */
  const lowest = new Map();
  let y = headHeight;
  for (const { place, isArrival } of moments) {
    const lane = isArrival ? place.row.to : place.row.from;
    const below = (lowest.get(lane) ?? 0) + 7;
    lowest.set(lane, isArrival ? place.end = Math.max(place.start, below) : y = place.start = Math.max(y + rowHeight, below));
  }
  return { placed, height: Math.max(y, ...lowest.values()) + 12 };
}

/**
 * @param {Row[]} rows @param {number} width in pixels @param {string[]} nodes lines to draw even without a message
 * @param {boolean} hasLabelColumn puts the labels beside the lines, because the steep arrows of delayed messages would cross them
 */
export function drawSequence(rows, width, nodes = [], hasLabelColumn = false) {
  const names = sortedNames([...nodes, ...rows.flatMap(row => [row.from, row.to ?? row.from, ...row.voters ?? []])]);
  const lanes = [...names.filter(name => name === 'client'), ...names.filter(name => name !== 'client')];
  const span = hasLabelColumn ? width * 0.4 : width - 110;
  const xOf = (name = '') => Math.round(34 + span * lanes.indexOf(name) / Math.max(1, lanes.length - 1));
  const { placed, height } = placeRows(rows);
  // A long diagram scrolls, so it repeats the names at its end.
  const foot = rows.length > 14 ? headHeight : 0;
  return h('svg', { class: 'sequence', viewBox: `0 0 ${width} ${height + foot}`, width, role: 'img', 'aria-label': rows.map(sentenceOf).join('; ') },
    lanes.map(name => h('g', { class: 'lane' },
      h('path', { d: `M${xOf(name)} ${headHeight}V${height}` }), h('text', { x: xOf(name), y: 17 }, name),
      foot > 0 && h('text', { x: xOf(name), y: height + 19 }, name))),
    hasLabelColumn && h('path', {
      class: 'leader', d: placed.map(({ row, start }) => `M${xOf(row.from)} ${isLocal(row) ? start - 4 : start}H${span + 52}`).join(''),
    }),
    placed.map(({ row, start, end }) => h('g', { class: row.problem ? 'trouble' : [row.from, row.to].includes('client') ? 'client' : 'message' },
      row.voters?.length ? drawRound(xOf(row.from), row.voters.map(xOf), start)
        : isLocal(row) ? h('circle', { cx: xOf(row.from), cy: start - 4, r: 4 })
          : drawArrow(xOf(row.from), start, xOf(row.to), end, Boolean(row.problem)))),
    // Labels come last, so that no arrow covers one.
    placed.map(({ row, start }) => {
      if (hasLabelColumn) return drawLabelBeside(row, span + 58, width, start);
      const [x, problem] = [xOf(row.from), row.problem ? ` (${row.problem})` : ''];
      const room = Math.floor(width / letterWidth) - problem.length;
      const text = (row.text.length > room ? `${row.text.slice(0, room - 1)}…` : row.text) + problem;
      const length = text.length * letterWidth;
      const goesLeft = isLocal(row) ? x + 9 + length > width : xOf(row.to) < x;
      return h('text', {
        class: row.problem ? 'trouble' : isLocal(row) ? 'local' : '', style: `text-anchor: ${goesLeft ? 'end' : 'start'}`,
        x: goesLeft ? Math.max(x - 9, length) : Math.min(x + 9, width - length), y: start - (isLocal(row) && !row.voters?.length ? 0 : 7),
      }, text, h('title', {}, sentenceOf(row)));
    }));
}

/** @param {Row} row @param {number} x @param {number} width @param {number} y */
function drawLabelBeside(row, x, width, y) {
  const route = isLocal(row) ? row.from : `${row.from} → ${row.to}`;
  const problem = row.problem ? ` (${row.problem})` : '';
  const room = Math.floor((width - x) / (letterWidth - 0.8)) - problem.length - route.length;
  const look = row.problem ? 'trouble' : isLocal(row) && 'local';
  return h('text', { class: look, x, y: isLocal(row) ? y + 1 : y + 5 },
    h('tspan', { class: 'route' }, `${route} `), shorten(row.text, room) + problem, h('title', {}, sentenceOf(row)));
}

/** A bar with a ring on the proposer and a dot on each voter. @param {number} proposer @param {number[]} voters @param {number} y */
const drawRound = (proposer, voters, y) => [
  h('path', { d: `M${Math.min(proposer, ...voters)} ${y}H${Math.max(proposer, ...voters)}M${proposer - 7} ${y}a7 7 0 1 0 0 -.1` }),
  ...voters.map(x => h('circle', { cx: x, cy: y, r: 4 })),
];

/**
 * A message that has not arrived is dashed and stops short. If it failed, it ends in a cross.
 * @param {number} x1 @param {number} y1 @param {number} x2 @param {number} y2 0 if it has not arrived @param {boolean} hasFailed
 */
function drawArrow(x1, y1, x2, y2, hasFailed) {
  const [x, y] = y2 ? [x2, y2] : [x2 - 26 * Math.sign(x2 - x1), y1];
  return [
    h('path', { d: `M${x1} ${y1}L${x} ${y}`, 'stroke-dasharray': !y2 && '5 4' }),
    h('path', {
      d: !y2 && hasFailed ? 'M-5 -5l10 10m0 -10l-10 10' : 'M-10 -4L0 0L-10 4',
      transform: `translate(${x} ${y}) rotate(${Math.atan2(y - y1, x - x1) * 180 / Math.PI})`,
    }),
  ];
}
