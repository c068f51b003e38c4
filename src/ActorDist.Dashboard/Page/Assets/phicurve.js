import { byName } from './model.js';
import { h } from './render.js';

// The curves that phi left during the latest silence of a node, one for each observer.

/** @typedef {import('./gossip.js').Suspicion} Suspicion */
/** @typedef {import('./observations.js').Observations<Suspicion[]>} Detectors */
/** @typedef {Suspicion & { at: number, until: number }} Reading */

const [left, right, top, bottom] = [30, 590, 18, 104];
const lead = 2000;
const span = 8000;
const mostCurves = 5;

/** @param {Detectors} detectors @param {number} time @param {string} selected shown if it has been silent too */
export function drawPhiCurves(detectors, time, selected) {
  const readings = [...detectors.spans.values()].flat().filter(({ at }) => at <= time)
    .flatMap(({ at, until, value }) => value.map(suspicion => ({ ...suspicion, at, until: Math.min(until, time) })))
    .sort((a, b) => a.at - b.at);
  const silence = latestSilence(readings, selected);
  if (!silence) return null;

  const { node, threshold } = silence;
  const start = silence.at - lead;
  const x = (/** @type {number} */ at) => Math.round(left + (right - left) * Math.min(Math.max(at - start, 0), span) / span);
  const y = (/** @type {number} */ phi) => Math.round(bottom - (bottom - top) * phi / threshold);
  const shown = readings.filter(each => each.node === node && each.until >= start && each.at <= start + span);
  const observers = [...new Set(shown.map(each => each.observer))].sort(byName).slice(0, mostCurves);
  const pointsOf = (/** @type {string} */ observer) => shown.filter(each => each.observer === observer)
    .map(({ at, until, phi }) => `${x(at)},${y(phi)} ${x(until)},${y(phi)}`).join(' ');
  return h('figure', { id: 'phi-curves', 'data-node': node },
    h('figcaption', {}, h('b', {}, `Phi of ${node}, as seen by`), observers.map((name, i) => h('samp', { class: `series${i}` }, name))),
    h('svg', { viewBox: `0 0 600 ${bottom + 20}`, role: 'img', 'aria-label': `Phi of ${node} over time` },
      h('path', { class: 'axis', d: `M${left} ${top}V${bottom}H${right}` }),
      h('path', { class: 'limit', d: `M${left} ${top}H${right}` }),
      h('text', { class: 'limit', x: left + 4, y: top - 5 }, `threshold ${threshold}`),
      h('text', { x: 12, y: bottom + 4 }, '0'),
      [0, 2, 4, 6].map(second => h('text', { x: x(start + second * 1000), y: bottom + 17 }, `${second} s`)),
      observers.map((name, i) => h('polyline', { class: `series${i}`, points: pointsOf(name) }))));
}

/**
 * The first late reading of the latest silence. A node that wakes from a pause misses all others, which says nothing about them, so
 * silences that only one observer noticed come last.
 * @param {Reading[]} readings in order of time @param {string} selected
 */
function latestSilence(readings, selected) {
  /** @type {{ first: Reading, until: number, observers: Set<string> }[]} */
  const silences = [];
  for (const reading of readings.filter(each => each.isLate)) {
    const open = silences.findLast(({ first, until }) => first.node === reading.node && reading.at - until < lead);
    if (!open) {
      silences.push({ first: reading, until: reading.until, observers: new Set([reading.observer]) });
      continue;
    }
    open.until = Math.max(open.until, reading.until);
    open.observers.add(reading.observer);
  }
  const shared = silences.filter(({ observers }) => observers.size > 1);
  const candidates = shared.length > 0 ? shared : silences;
  return (candidates.findLast(({ first }) => first.node === selected) ?? candidates.at(-1))?.first;
}
