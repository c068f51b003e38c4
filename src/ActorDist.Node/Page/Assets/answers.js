import { find, h, render } from './render.js';
import { secondAt } from './requests.js';
import { describeStep, isRepair } from './steps.js';

// The first screen of a user's application, live or saved: its caption, and the answers to the generated traffic.

/** @typedef {{ node: string, route: string, status: number | null, text: string }} Answer */
/**
 * @typedef {{ succeeded: number, failed: number, wrong: number, lost: number, repeated: number, routes: string[],
 *   expect: string | null, watched: Answer[], lastSuccess: Answer | null, lastFailure: Answer | null,
 *   lastWrong: Answer | null }} Answers
 */
/** @typedef {import('./run.js').Run} Run */

/** Under traffic, a fault is the news for this long. */
const newsMs = 30_000;

/** @param {Run} run @param {number} time @returns {import('./narration.js').Narration} */
export function narrateApplication({ application, steps, seconds, now }, time) {
  const event = steps.findLast(step => step.at <= time && (step.isFault || step.kind === 'joined'));
  const second = secondAt(seconds, Math.min(time, now));
  const hasFault = event !== undefined && !isRepair(event);
  const isNews = event !== undefined && (hasFault || Math.min(time, now) - event.at < newsMs);
  if (isNews) {
    const isLinkFault = ['partitioned', 'cut', 'slowed'].includes(event.kind);
    const remedy = isLinkFault ? 'Heal' : 'Repair';
    return { fact: describeStep(event), next: hasFault ? remedy : undefined };
  }
  const routes = second?.answers?.routes.join(', then ');
  if (routes) return { fact: `The nodes of ${application} take turns to answer ${routes}`, next: 'Kill' };
  return { fact: `These nodes run ${application}, and each of its shards appears at its first message`, next: 'Start traffic' };
}

/** @param {Run} run @param {number} time */
export function drawAnswers({ traffic, seconds }, time) {
  const isLatest = time >= (seconds.at(-1)?.at ?? Infinity);
  const answers = isLatest ? traffic?.answers : seconds.findLast(({ at }) => at <= time)?.answers;
  find('#audit').hidden = false;
  if (!answers) {
    render(find('#audit'), [h('p', {}, 'No request has been answered yet.')]);
    return;
  }

  const { succeeded, failed, wrong, lost, repeated, expect, watched, lastSuccess, lastFailure, lastWrong } = answers;
  /** @type {(name: string, value: number, look?: string | false) => import('./render.js').Child} */
  const figure = (name, value, look) =>
    h('div', {}, h('dt', {}, name), h('dd', { class: look, 'data-figure': name }, value.toLocaleString('en')));
  render(find('#audit'), [
    h('dl', {}, figure('succeeded', succeeded), figure('failed', failed, failed > 0 && 'violated'),
      expect !== null && figure('wrong', wrong, wrong > 0 && 'violated'),
      lost > 0 && figure('lost', lost, 'violated'), repeated > 0 && figure('repeated', repeated, 'violated')),
    h('ul', { id: 'answers' },
      !lastWrong && !lastFailure && lastSuccess && drawAnswer('Last answer', lastSuccess),
      lastWrong && drawAnswer(repeated > 0 && lost + wrong === 0 ? 'Repeated' : `Lacks “${expect}”`, lastWrong, 'violated'),
      lastFailure && drawAnswer('Last failure', lastFailure, 'violated'),
      drawWatched(watched)),
  ]);
}

/** @param {string} title @param {Answer} answer @param {string} [look] */
function drawAnswer(title, { node, route, status, text }, look) {
  const line = `${route} on ${node}: ${status ?? ''} ${text}`;
  return h('li', { title: line }, h('b', { class: look }, `${title}: `), line);
}

/** One line for each different answer. @param {Answer[]} watched */
function drawWatched(watched) {
  const textOf = (/** @type {Answer} */ { status, text }) => (status === 200 && text !== '' ? text : `${status ?? ''} ${text}`);
  return [...new Set(watched.map(textOf))].map(text => {
    const nodes = watched.filter(answer => textOf(answer) === text).map(({ node }) => node).join(', ');
    return h('li', { title: text, 'data-watched': nodes }, h('b', {}, `${watched[0].route} on ${nodes}: `), text);
  });
}
