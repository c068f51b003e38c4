import { byName } from './model.js';
import { find, h, render } from './render.js';
import { clockOf } from './rewind.js';
import { isAbsent } from './ring.js';

// The totals and the latest answers of the generated traffic to an application, live or saved.

/** @typedef {{ node: string, route: string, status: number | null, text: string }} Answer */
/**
 * @typedef {{ succeeded: number, failed: number, wrong: number, lost: number, repeated: number, retries?: number, routes: string[],
 *   expect: string | null, claim?: string | null, watched: Answer[], lastSuccess: Answer | null, lastFailure: Answer | null,
 *   lastWrong: Answer | null }} Answers
 */
/** @typedef {import('./run.js').Run} Run */
/** @typedef {{ title: string, text: string, isBad?: boolean, watched?: string }} AnswerLine */

/** An older answer is shown with its time. */
const recentMs = 5000;

/** The totals at a time, if any request has ended. @param {Run} run @param {number} time */
function answersAt({ traffic, seconds }, time) {
  const isLatest = time >= (seconds.at(-1)?.at ?? Infinity);
  return isLatest ? traffic?.answers : seconds.findLast(({ at }) => at <= time)?.answers;
}

/** @param {Run} run @param {Record<string, string>} states @param {number} time @returns {AnswerLine[]} */
export function answerLinesAt(run, states, time) {
  const { lastSuccess = null, lastFailure = null, lastWrong = null, watched = [] } = answersAt(run, time) ?? {};
  /** @type {(has: (second: import('./run.js').Second) => unknown) => string} */
  const when = has => {
    const at = run.seconds.findLast(second => second.at <= time && has(second))?.at;
    return at === undefined || Math.min(time, run.now) - at < recentMs ? '' : ` at ${clockOf(at)}`;
  };
  /** @type {(title: string, answer: Answer | null, age: string, isBad: boolean) => AnswerLine[]} */
  const line = (title, answer, age, isBad) => (answer
    ? [{ title: title + age, text: `${answer.route} on ${answer.node}: ${answer.status ?? ''} ${answer.text}`, isBad: isBad && !age }]
    : []);
  return [
    ...line('Last answer', lastSuccess, when(second => second.acknowledged), false),
    ...line('Last wrong answer', lastWrong, when(second => second.wrong), true),
    ...line('Last failure', lastFailure, when(second => second.failed), true),
    ...describeWatched(watched.filter(({ node }) => !isAbsent(states[node])), when(() => true)),
  ];
}

/** One line for each different answer. @param {Answer[]} watched @param {string} age @returns {AnswerLine[]} */
function describeWatched(watched, age) {
  const textOf = (/** @type {Answer} */ { status, text }) => (status === 200 && text !== '' ? text : `${status ?? ''} ${text}`);
  return [...new Set(watched.map(textOf))].map(text => {
    const nodes = watched.filter(answer => textOf(answer) === text).map(({ node }) => node).sort(byName).join(', ');
    return { title: `${watched[0].route} on ${nodes}${age}`, text, watched: nodes };
  });
}

/** @param {Run} run @param {Record<string, string>} states @param {number} time */
export function drawAnswers(run, states, time) {
  const answers = answersAt(run, time);
  find('#audit').hidden = false;
  if (!answers) {
    render(find('#audit'), [h('p', {}, 'No request has been answered yet.')]);
    return;
  }

  const { succeeded, failed, wrong, lost, repeated, retries = 0, expect } = answers;
  /** @type {(name: string, value: number, look?: string | false) => import('./render.js').Child} */
  const figure = (name, value, look) =>
    h('div', {}, h('dt', {}, name), h('dd', { class: look, 'data-figure': name }, value.toLocaleString('en')));
  render(find('#audit'), [
    h('dl', {}, figure('succeeded', succeeded), retries > 0 && figure('retries', retries, 'state-warn'),
      figure('failed', failed, failed > 0 && 'violated'),
      (expect !== null || wrong > 0) && figure('wrong', wrong, wrong > 0 && 'violated'),
      lost > 0 && figure('lost', lost, 'violated'), repeated > 0 && figure('repeated', repeated, 'violated')),
    h('ul', { id: 'answers', tabindex: 0, 'aria-label': 'Latest answers' },
      answerLinesAt(run, states, time).map(({ title, text, isBad, watched }) =>
        h('li', { title: text, 'data-watched': watched }, h('b', { class: isBad && 'violated' }, `${title}: `), text))),
  ]);
}
