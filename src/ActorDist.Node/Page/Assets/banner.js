import { headlineOf } from './appcaption.js';
import { isSettled } from './condition.js';
import { flowAt } from './flow.js';
import { byName } from './model.js';
import { describeProblems, drawProblemList, drawSection } from './problems.js';
import { h } from './render.js';
import { clockOf } from './rewind.js';
import { isAbsent } from './ring.js';
import { isViolation, troublesAt } from './troubles.js';

// The banner of an application, live, rewound or saved. It is green only if the cluster is whole and checked, and no request fails.

/** @typedef {import('./history.js').Frame} Frame */
/** @typedef {import('./run.js').Run} Run */
/**
 * @typedef {{ look: string, heading: string, note: string, violation?: import('./troubles.js').Trouble,
 *   problems: import('./problems.js').Problem[] }} Health
 */

/** @param {Run} run @param {Frame} now @param {number} time @returns {Health} */
export function healthAt(run, now, time) {
  const { states, silent = [] } = now;
  const troubles = troublesAt(run, time);
  const violation = troubles.find(isViolation);
  const problems = troubles.filter(trouble => !isViolation(trouble)).map(({ problem }) => problem);
  const nodes = Object.keys(states).sort(byName);
  const living = nodes.filter(node => !isAbsent(states[node]));
  const members = living.map(node => ({ node, isReachable: states[node] !== 'paused' && states[node] !== 'unreachable' }));
  const found = { ...describeProblems({ members, problems }, silent), problems };
  const flow = flowAt(run, time);
  if (violation) {
    const note = problems.length > 0 ? `Also ${found.heading}, listed below.` : '';
    return { ...found, look: 'bad', heading: headlineOf(violation), note, violation };
  }
  if (problems.length > 0) return found;
  if (flow.state === 'failing') return { ...found, look: 'bad', heading: flow.text };
  if (nodes.length > 0 && living.length === 0) return { ...found, look: 'bad', heading: 'No node is running' };
  if (found.look !== 'good') return found;

  const missing = nodes.filter(node => states[node] !== 'up');
  if (missing.length > 0) return { ...found, look: 'unknown', heading: `Not up: ${missing.join(', ')}. The others report no problems` };
  if (!isSettled(now)) return { ...found, look: 'unknown', heading: 'A link is cut or slow. The nodes report no problems' };
  return flow.state === 'waiting' ? { ...found, look: 'unknown', heading: flow.text } : found;
}

/** @param {Run} run @param {Frame} now @param {number} time */
export function drawBanner(run, now, time) {
  const { look, heading, note, violation, problems } = healthAt(run, now, time);
  drawSection(look, heading, [
    note && h('p', { class: 'quiet' }, note),
    (violation || problems.length > 0) && h('div', { id: 'troubles', tabindex: 0, role: 'region', 'aria-label': 'Details of the problems' },
      violation && drawStory(violation),
      problems.length > 0 && drawProblemList(problems, drawLogButton)),
  ]);
}

/** logs.js opens it. @param {string} node */
export const drawLogButton = node => h('button', { type: 'button', class: 'link', 'data-log': node }, `Log of ${node}`);

/** @param {import('./troubles.js').Trouble} violation */
function drawStory({ problem, story }) {
  const timeOf = (/** @type {Date} */ at) => `${clockOf(at.getTime())}.${String(at.getMilliseconds()).padStart(3, '0')}`;
  return h('div', { id: 'violation', 'data-check': problem.check },
    h('p', { class: 'violated' }, problem.message),
    h('ol', {}, story.map(({ at, who, text }) => h('li', { 'data-who': who }, h('time', { datetime: at }, timeOf(new Date(at))), text))));
}
