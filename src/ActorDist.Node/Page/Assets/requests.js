// @ts-expect-error The untyped library is served from the Vendor folder.
import uPlot from './uplot.js';
import { find, h, render } from './render.js';
import { clockOf } from './rewind.js';
import { isRepair } from './steps.js';

// Throughput and latency, with the faults marked.

/** @typedef {import('./run.js').Second} Second */
/** @typedef {'acknowledged' | 'waiting' | 'failed' | 'medianMs' | 'maxMs'} Field */

const [shortestSpan, longestSpan, lead] = [40_000, 300_000, 15_000];
/** Samples that are further apart belong to different runs. */
const longestGap = 5000;
/** @type {Map<HTMLElement, { plot: any, marks: HTMLElement, drawn: string }>} */
const charts = new Map();

/** @param {Second[]} seconds @param {number} time */
export const secondAt = (seconds, time) => seconds.findLast(({ at }) => at <= time && time - at < longestGap);

/** @param {import('./run.js').Run} run @param {number} time */
export function drawRequests({ seconds, steps, now, isLab, application }, time) {
  const faults = steps.filter(step => step.isFault);
  // The time axis moves in whole seconds, because each move redraws both charts.
  const range = rangeOf(faults.findLast(step => !isRepair(step))?.at ?? 0, time, Math.ceil(now / 1000) * 1000);
  const left = (/** @type {number} */ at) => 100 * (at - range[0]) / (range[1] - range[0]);
  const shown = faults.filter(({ at }) => at >= range[0] && at <= range[1]);
  // A label is on the left of its mark. Near the axis it is on the right, and the next label needs room for both.
  const hasRoom = (/** @type {number} */ at, /** @type {number | undefined} */ before) =>
    before === undefined || (left(at) - left(before) > 20 && left(at) > (left(shown[0].at) < 20 ? left(shown[0].at) + 40 : 0));
  const marks = [
    ...shown.map((step, i) => h('i', { class: isRepair(step) ? 'repair' : 'fault', style: `left: ${left(step.at)}%` },
      hasRoom(step.at, shown[i - 1]?.at) && h('span', { class: left(step.at) < 20 && 'early' }, labelOf(step)))),
    time < now && h('i', { style: `left: ${left(time)}%` }),
  ];
  const samples = seconds.filter(({ at }) => at >= range[0] && at <= range[1]);
  const { acknowledged, waiting, queued, medianMs, maxMs } = secondAt(seconds, Math.min(time, now)) ?? {};
  find('#latency').hidden = !isLab;
  const unsent = queued ? `, ${queued} of them unsent` : '';
  if (application) {
    const bad = samples.map(second => ({ ...second, failed: (second.failed ?? 0) + (second.wrong ?? 0) }));
    const failures = `${secondAt(bad, Math.min(time, now))?.failed ?? '–'} failed or wrong/s`;
    drawCaption('#throughput', 'Requests', `${acknowledged ?? '–'} succeeded/s`, `${waiting ?? '–'} waiting`, failures);
    drawChart(find('#throughput div'), bad, ['acknowledged', 'waiting', 'failed'], range, marks, String);
  } else {
    drawCaption('#throughput', 'Requests', `${acknowledged?.toFixed(0) ?? '–'} answered/s`, `${waiting ?? '–'} waiting${unsent}`);
    drawChart(find('#throughput div'), samples, ['acknowledged', 'waiting'], range, marks, String);
  }
  drawCaption('#latency', 'Latency', `median ${durationOf(medianMs)}`, `slowest ${durationOf(maxMs)}`);
  drawChart(find('#latency div'), samples, ['medianMs', 'maxMs'], range, marks, durationOf);
}

/** @param {number} [ms] */
export const durationOf = ms => (typeof ms !== 'number' ? '–' : ms < 1000 ? `${ms.toFixed(0)} ms` : `${+(ms / 1000).toFixed(1)} s`);

/** A fault on several nodes names them at the start of its text. @param {import('./steps.js').Step} step */
const labelOf = ({ node, kind, text }) => `${/^(.+?) (is|are) (dead|cut off|starting)/.exec(text)?.[1] ?? node} ${kind}`;

/** Widens to keep the last fault in view. @param {number} faultAt @param {number} time @param {number} now */
function rangeOf(faultAt, time, now) {
  const start = Math.min(now - shortestSpan, now - faultAt < longestSpan ? faultAt - lead : now);
  return time >= start ? [start, now] : [time - lead, time - lead + shortestSpan];
}

/** @param {string} figure @param {string} title @param {string} solid @param {string} dashed */
function drawCaption(figure, title, solid, dashed, failures = '') {
  render(find(`${figure} figcaption`), [
    h('b', {}, title), h('span', { class: 'solid' }, solid), h('span', { class: 'dashed' }, dashed),
    failures && h('span', { class: 'failures' }, failures),
  ]);
}

/**
 * @param {HTMLElement} place @param {Second[]} samples @param {Field[]} fields @param {number[]} range
 * @param {import('./render.js').Child[]} marks @param {(value: number) => string} format
 */
function drawChart(place, samples, fields, [min, max], marks, format) {
  const size = { width: place.clientWidth, height: place.clientHeight };
  if (size.width === 0) return;
  const chart = charts.get(place) ?? createChart(place, size, format);
  render(chart.marks, marks);
  const state = JSON.stringify([size, min, max, samples.length, colourOf('--accent')()]);
  if (state === chart.drawn) return;
  chart.drawn = state;
  /** @type {Partial<Second>[]} */
  const points = samples.flatMap((each, i) => (i > 0 && each.at - samples[i - 1].at > longestGap ? [{ at: each.at - 1 }, each] : [each]));
  const padded = [{ at: min }, ...points, { at: max }];
  chart.plot.setSize(size);
  // Without a third field, the third line stays empty.
  const lines = [0, 1, 2].map(line => padded.map(point => point[fields[line]] ?? null));
  chart.plot.setData([padded.map(point => point.at), ...lines]);
}

/** @param {string} name */
const colourOf = name => () => getComputedStyle(document.documentElement).getPropertyValue(name);

/** @param {HTMLElement} place @param {{ width: number, height: number }} size @param {(value: number) => string} format */
function createChart(place, size, format) {
  /** @type {(label: (value: number) => string) => object} */
  const axis = label => ({
    stroke: colourOf('--quiet'), grid: { stroke: colourOf('--line'), width: 0.5 }, ticks: { show: false }, gap: 3, font: '12px sans-serif',
    values: (/** @type {unknown} */ _, /** @type {number[]} */ ticks) => ticks.map(tick => label(tick)),
  });
  const line = { width: 2, points: { show: false } };
  const plot = new uPlot({
    ...size, padding: [14, 24, 0, 0], legend: { show: false }, cursor: { show: false },
    scales: { x: { time: false }, y: { range: (/** @type {number[]} */ ...[, , most]) => [0, Math.max(10, most * 1.15)] } },
    axes: [
      { ...axis(clockOf), gap: 7, size: 21, space: 90, incrs: [10_000, 15_000, 30_000, 60_000, 120_000] },
      { ...axis(format), size: 50, space: 18 },
    ],
    series: [
      {}, { ...line, stroke: colourOf('--accent') }, { ...line, stroke: colourOf('--warn'), dash: [5, 3] },
      { ...line, stroke: colourOf('--bad') },
    ],
  }, [[], [], [], []], place);
  const chart = { plot, marks: plot.over.appendChild(Object.assign(document.createElement('div'), { className: 'marks' })), drawn: '' };
  charts.set(place, chart);
  return chart;
}
