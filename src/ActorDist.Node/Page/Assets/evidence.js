import { h } from './render.js';
import { drawModels } from './models.js';
import { groupMarks, sortedNames } from './recording.js';
import { drawSequence } from './sequence.js';

// The charts and lists beside the picture. Each is laid out for the whole recording and filled up to the current moment.

/** @typedef {import('./recording.js').Recording} Recording */
/** @typedef {import('./recording.js').Mark} Mark */
/** @typedef {import('./render.js').Child} Child */

const [chartWidth, chartLeft, chartRight] = [600, 52, 588];

/** Each outcome has a shape as well as a colour. */
const outcomes = [
  { name: 'ok', sign: '●', label: 'answered', path: 'h0' },
  { name: 'stale', sign: '▲', label: 'stale', path: 'm0 -7l7 13h-14z' },
  { name: 'failed', sign: '✕', label: 'failed', path: 'm-5 -5l10 10m0 -10l-10 10' },
  { name: 'unknown', sign: '◇', label: 'unknown', path: 'm0 -6l6 6l-6 6l-6 -6z' },
];

/** @param {Recording} recording @param {number} time */
export function drawEvidence(recording, time) {
  const height = recording.panels.length > 1 ? 150 : 375;
  const panels = recording.panels.map(marks => (
    marks[0].kind === 'point' ? lineChart(recording, marks, time, recording.all('operation').length > 0 ? 255 : height)
      : marks[0].kind === 'operation' ? operationLanes(recording, marks, time, height)
        : marks[0].kind === 'bar' ? barChart(marks, time) : marks[0].kind === 'sequence' ? sequenceChart(marks, time)
          : marks[0].kind === 'models' ? figure(marks[0].subject, [], ...drawModels()) : replyList(recording, marks, time)));
  const hasBands = recording.all('point').length + recording.all('operation').length > 0;
  const legend = hasBands && labelledFaults(recording, time).map((fault, i) => `(${i + 1}) ${fault.what}`).join(', ');
  return [legend && h('p', { class: 'band-legend' }, legend), ...panels];
}

/** A simulation can have a hundred faults, so only the latest are labelled. @param {Recording} recording @param {number} time */
const labelledFaults = (recording, time) => recording.faults.filter(fault => fault.from <= time).slice(-4);

/** The newest diagram. Marks with the same title continue one another. @param {Mark[]} marks @param {number} time */
function sequenceChart(marks, time) {
  const title = marks.findLast(mark => mark.at <= time)?.subject;
  const parts = marks.filter(mark => mark.subject === title);
  const all = parts.flatMap(mark => mark.rows ?? []);
  const span = 1 + Math.max(...all.map(row => row.received ?? row.sent));
  const rows = parts.filter(mark => mark.at <= time).flatMap((mark, i) =>
    (mark.rows ?? []).map(row => ({ ...row, sent: row.sent + i * span, received: row.received && row.received + i * span })));
  return title && figure(title, [], drawSequence(rows, chartWidth, all.flatMap(row => [row.from, row.to ?? row.from])));
}

/** @param {string} title @param {Child[]} legend @param {Child[]} body */
const figure = (title, legend, ...body) => h('figure', {}, h('figcaption', {}, h('b', {}, title), legend), body);

/** @param {Recording} recording @param {number} time */
const chartX = (recording, time) => Math.round(chartLeft + recording.fraction(time) * (chartRight - chartLeft));

/** A time chart with the faults as bands. @param {Recording} recording @param {number} time @param {number} height @param {Child[]} content */
function timeChart(recording, time, height, content) {
  const bands = recording.faults.filter(fault => fault.from <= time).map(({ what, from, to }) =>
    h('path', { class: 'band', d: `M${chartX(recording, from)} 0H${chartX(recording, Math.min(to, time))}V${height}H${chartX(recording, from)}z` },
      h('title', {}, what)));
  const numbers = labelledFaults(recording, time).map(({ from }, i) => h('text', { class: 'band-number', x: chartX(recording, from), y: -3 }, String(i + 1)));
  return h('svg', { viewBox: `0 -16 ${chartWidth} ${height + 32}`, 'aria-hidden': 'true' },
    h('g', {}, bands, numbers), h('path', { class: 'cursor', d: `M${chartX(recording, time)} 0V${height}` }), content,
    [0, 0.5, 1].map(part => recording.start + part * (recording.end - recording.start))
      .map(at => h('text', { x: chartX(recording, at) + 12, y: height + 15 }, recording.clock(at))));
}

/** @param {Recording} recording @param {Mark[]} marks @param {number} time @param {number} height */
function lineChart(recording, marks, time, height) {
  const threshold = recording.latest('threshold', Infinity, marks[0].subject);
  const most = marks.reduce((high, mark) => Math.max(high, mark.value ?? 0), Math.max(2, (threshold?.value ?? 0) * 1.2));
  const unit = Math.max(2, 2 * 10 ** Math.floor(Math.log10(most / 4)));
  const top = Math.ceil(most / unit) * unit;
  const y = (value = 0) => Math.round(height - 10 - value / top * (height - 20));
  const series = [...groupMarks(marks.filter(mark => mark.at <= time), mark => mark.target)];
  return figure(marks[0].subject, series.map(([name, points], i) => h('span', { class: `series${i}` }, `${name}: ${points.at(-1)?.value}`)),
    timeChart(recording, time, height, [
      ...[0, top / 2, top].map(tick => h('g', {},
        h('path', { class: 'grid', d: `M${chartLeft} ${y(tick)}H${chartRight}` }), h('text', { x: chartLeft - 8, y: y(tick) + 5 }, String(tick)))),
      threshold && h('g', { class: 'threshold' },
        h('path', { d: `M${chartLeft} ${y(threshold.value)}H${chartRight}` }), h('text', { x: chartLeft + 6, y: y(threshold.value) - 7 }, threshold.text)),
      ...series.map(([, points], i) =>
        h('polyline', { class: `series${i}`, points: points.map(mark => `${chartX(recording, mark.at)},${y(mark.value)}`).join(' ') })),
    ]));
}

/** @param {Recording} recording @param {Mark[]} marks @param {number} time @param {number} height */
function operationLanes(recording, marks, time, height) {
  const lanes = sortedNames(marks.map(mark => mark.target));
  const lane = Math.min(39, height / lanes.length);
  const ended = groupMarks(marks.filter(mark => (mark.until ?? mark.at) <= time), mark => mark.detail ?? '');
  return figure(marks[0].subject,
    outcomes.map(({ name, sign, label }) => ended.has(name) && h('span', { class: `op-${name}` }, `${sign} ${ended.get(name)?.length} ${label}`)),
    timeChart(recording, time, lanes.length * lane, [
      ...lanes.map((name, i) => h('g', {}, h('path', { class: 'grid', d: `M${chartLeft} ${(i + 0.5) * lane}H${chartRight}` }),
        lane > 12 && h('text', { x: chartLeft - 12, y: (i + 0.5) * lane + 5 }, name))),
      ...outcomes.map(({ name, path }) => h('path', {
        class: `op-${name}`,
        d: [...new Set(ended.get(name)?.map(mark => `M${chartX(recording, mark.until ?? mark.at)} ${(lanes.indexOf(mark.target) + 0.5) * lane}${path}`))].join(''),
      })),
    ]));
}

/** @param {Mark[]} marks @param {number} time */
function barChart(marks, time) {
  const most = marks.reduce((high, mark) => Math.max(high, mark.value ?? 0), 0) || 1;
  return figure(marks[0].subject, [], h('div', { class: 'bars' }, [...groupMarks(marks, mark => mark.target)].flatMap(([label, values]) => {
    const value = values.findLast(mark => mark.at <= time)?.value;
    return [h('span', {}, label), h('div', {}, h('i', { style: `width: ${80 * (value ?? 0) / most}%` }), h('b', {}, String(value ?? '')))];
  })));
}

/** The start and end of a fault appear in the list that was growing at the time. @param {Recording} recording @param {Mark[]} marks @param {number} time */
function replyList(recording, marks, time) {
  const { faults } = recording;
  const event = (/** @type {number} */ at, /** @type {string} */ text) =>
    ((recording.latest('reply', at) ?? recording.all('reply')[0]).subject === marks[0].subject ? [{ at, item: h('li', { class: 'event' }, text) }] : []);
  const rows = [
    ...marks.map(({ at, value, target, text, detail }) =>
      ({ at, item: h('li', { class: value ? 'highlight' : '' }, h('i', {}, target), h('span', {}, text), h('b', {}, detail)) })),
    ...faults.flatMap(fault => event(fault.from, `✕ ${fault.what}`)),
    ...faults.slice(-1).filter(fault => fault.to < time).flatMap(fault => event(fault.to, '✓ Healed')),
  ];
  return marks[0].at <= time && figure(marks[0].subject, [],
    h('ol', { class: 'replies' }, rows.filter(row => row.at <= time).sort((a, b) => a.at - b.at).map(row => row.item)));
}

/** What one node believed and held at a moment. @param {Recording} recording @param {number} time @param {string} node */
export function drawNodeView(recording, time, node) {
  const holds = recording.latest('holds', time, node);
  const beliefs = groupMarks(recording.nodes.flatMap(other => recording.latest('sees', time, node, other) ?? []), mark => mark.text);
  const operations = groupMarks(recording.all('operation').filter(mark => mark.target === node && (mark.until ?? Infinity) <= time), mark => mark.subject);
  const received = recording.all('message').findLast(mark => mark.target === node && (mark.until ?? Infinity) <= time);
  const rows = [
    ['process', recording.state(node, time)],
    ...[...beliefs].map(([state, marks]) => [`sees as ${state}`, marks.map(mark => mark.target).join(', ')]),
    ['holds', [holds?.text, holds?.detail].filter(Boolean).join(', ')],
    ['shards', recording.latest('shards', time, node)?.text],
    ['last message', received && `${received.text} from ${received.subject}`],
    ...[...operations].map(([store, marks]) => [`last on ${store}`, `${marks.at(-1)?.text} (${marks.at(-1)?.detail})`]),
  ];
  return figure(`${node}'s view at ${recording.clock(time)}`, [],
    h('ul', { class: 'replies' }, rows.map(([name, value]) => value && h('li', {}, h('span', {}, name), h('b', {}, value)))));
}

/** The offending operations, in the order of their calls and returns. @param {import('./recording.js').Violation} violation */
export function drawViolation({ store, model, sentence, operations }) {
  const moments = [...new Set(operations.flatMap(mark => [mark.at, mark.until ?? Infinity]))].sort((a, b) => a - b);
  const left = (moment = Infinity) => 100 * moments.indexOf(moment) / Math.max(1, moments.length - 1);
  return figure(`${store} violates ${model}`, [], h('p', {}, sentence),
    h('ol', { class: 'offenders' }, operations.toSorted((a, b) => a.at - b.at).map(mark => h('li', {},
      h('b', {}, mark.text), ` by ${mark.target}, ${mark.at.toFixed(3)} s to ${mark.until === undefined ? 'no reply' : `${mark.until.toFixed(3)} s`}`,
      h('i', { style: `margin-left: ${left(mark.at)}%; width: ${left(mark.until) - left(mark.at)}%` })))));
}
