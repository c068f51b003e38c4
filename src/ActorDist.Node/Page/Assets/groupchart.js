import { shorten } from './layers.js';
import { h } from './render.js';
import { clockOf } from './rewind.js';

// The desired and the real size of a group. Convergence takes seconds and causes may be hours apart, so each cause gets one column.

/** @typedef {import('./grouprecord.js').Size} Size */
/** @typedef {import('./grouprecord.js').GroupStep} GroupStep */

const margin = { left: 34, right: 8, top: 30, bottom: 44 };
const leastColumnWidth = 104;
const leastColumns = 4;
/** The first moments after a cause get most of its column: half of it has passed after this long. */
const halfColumnMs = 700;

/** @param {Size[]} sizes @param {number} time */
const countAt = (sizes, time) => sizes.findLast(({ at }) => at <= time)?.count ?? 0;

/**
 * How long after a cause the group had its desired size, or undefined if that did not happen before the next cause.
 * @param {number} from @param {number} until @param {Size[]} desired @param {Size[]} real @param {GroupStep[]} steps
 */
export function convergenceMs(from, until, desired, real, steps) {
  const changes = real.filter(({ at }) => at > from && at < until);
  const last = changes.at(-1);
  if (!last || last.count !== countAt(desired, last.at)) return undefined;
  // A new server exists before it runs. The autoscaler reports the latter.
  const next = steps.find(({ at, kind }) => at >= last.at && kind !== 'cloud');
  return (next?.kind === 'converged' ? next.at : last.at) - from;
}

/** @param {{ steps: GroupStep[], desired: Size[], real: Size[] }} record @param {number} width @param {number} height in pixels */
export function drawGroupChart({ steps, desired, real }, width, height) {
  const plotWidth = width - margin.left - margin.right;
  const room = Math.max(1, Math.floor(plotWidth / leastColumnWidth));
  const causes = steps.filter(step => step.label !== undefined).slice(-room);
  if (causes.length === 0) return null;
  const column = plotWidth / Math.max(causes.length, Math.min(leastColumns, room));
  const start = causes[0].at;
  const shown = (/** @type {Size[]} */ sizes) =>
    [{ at: start, count: countAt(sizes, start - 1) }, ...sizes.filter(({ at }) => at >= start)];
  const most = Math.max(4, ...[...shown(desired), ...shown(real)].map(({ count }) => count));
  const floor = height - margin.bottom;
  const yOf = (/** @type {number} */ count) => Math.round(floor - count / most * (floor - margin.top - 8));
  const xOf = (/** @type {number} */ time) => {
    const index = causes.findLastIndex(({ at }) => at <= time);
    const passed = time - causes[index].at;
    return Math.round(margin.left + column * (index + 0.9 * passed / (passed + halfColumnMs)));
  };
  const end = margin.left + column * causes.length;
  const pathOf = (/** @type {Size[]} */ sizes) =>
    `${shown(sizes).map(({ at, count }, i) => (i === 0 ? `M${xOf(at)} ${yOf(count)}` : `H${xOf(at)}V${yOf(count)}`)).join('')}H${end}`;
  const tickStep = Math.ceil(most / 6);
  const ticks = Array.from({ length: Math.floor(most / tickStep) + 1 }, (_, i) => i * tickStep);
  const description = `The desired and the real size after: ${causes.map(({ label }) => label).join(', ')}`;
  return h('svg', { viewBox: `0 0 ${width} ${height}`, role: 'img', 'aria-label': description },
    h('g', {}, ticks.map(tick => h('g', { class: 'tick' },
      h('path', { d: `M${margin.left} ${yOf(tick)}H${width - margin.right}` }),
      h('text', { x: margin.left - 8, y: yOf(tick) + 5 }, String(tick))))),
    h('path', { class: 'area', d: `${pathOf(real)}V${floor}H${margin.left}z` }),
    h('path', { class: 'real', d: pathOf(real), 'data-count': countAt(real, Infinity) }),
    h('path', { class: 'desired', d: pathOf(desired), 'data-count': countAt(desired, Infinity) }),
    h('g', {}, causes.map(({ at, kind, label = '', text }, i) => {
      const x = margin.left + column * i;
      const took = convergenceMs(at, causes[i + 1]?.at ?? Infinity, desired, real, steps);
      return h('g', { class: 'cause', 'data-kind': kind }, h('title', {}, text),
        h('path', { d: `M${x} 6V${floor + 36}` }),
        h('text', { class: 'label', x: x + 6, y: 19 }, shorten(label, Math.floor(column / 8))),
        h('text', { x: x + 6, y: floor + 18 }, clockOf(at)),
        took !== undefined && h('text', { class: 'took', x: x + 6, y: floor + 35 }, `✓ in ${(took / 1000).toFixed(1)} s`));
    })));
}
