import { find, h, render } from './render.js';
import { clockOf } from './rewind.js';

// The list of problems at the top of an application's dashboard. The members find them, and this file only prints them.

/**
 * @typedef {{ check: string, node: string, actor: string, since: string, message: string, remedy: string,
 *   exception: string | null }} Problem
 */

/** Usual causes come before their symptoms. @type {Record<string, string>} */
const titles = {
  crash: 'Crash',
  membership: 'Membership',
  split: 'Second cluster',
  'lost-messages': 'Lost messages',
  recovery: 'Failed recovery',
  persist: 'Failed persist',
  region: 'Region without a coordinator',
  shard: 'Shard does not start',
  singleton: 'Missing singleton',
  router: 'Router without routees',
  restarts: 'Restart loop',
  stuck: 'Stuck actor',
  buffering: 'Region is buffering',
  mailbox: 'Growing mailbox',
  'dead-letters': 'Dead letters',
  failures: 'Recurring failure',
  monitoring: 'Monitoring fails',
};

/** @typedef {{ members: { node: string, isReachable: boolean }[], problems?: Problem[], unchecked?: string[] }} Findings */

/**
 * The heading of the list. As in the doctor, a member that does not answer is never healthy.
 * @param {Findings} overview
 * @param {string[]} silent the members without a recent report
 * @returns {{ look: string, heading: string, note: string }}
 */
export function describeProblems({ members, problems = [] }, silent) {
  const count = groupProblems(problems).length;
  const unknown = members.filter(({ node, isReachable }) => !isReachable || silent.includes(node)).map(({ node }) => node).join(', ');
  if (count > 0) {
    const note = unknown && `Unknown on ${unknown}: no recent report.`;
    return { look: 'bad', heading: `${count} problem${count === 1 ? '' : 's'}`, note };
  }
  if (members.length === 0) return { look: 'unknown', heading: 'Health is unknown: this node is not in a cluster', note: '' };
  if (unknown) return { look: 'unknown', heading: `Health is unknown: no answer from ${unknown}`, note: '' };
  return { look: 'good', heading: 'No problems found', note: '' };
}

/**
 * Fills #problems. Its data-look also keeps the status lines from being green: see problems.css.
 * @param {Findings} overview
 * @param {string[]} silent the members without a recent report
 * @param {number} orphans the number of shards that have lost their member
 */
export function drawProblems(overview, silent, orphans) {
  const { problems = [], unchecked = [] } = overview;
  const { look, heading, note } = describeProblems(overview, silent);
  drawSection(look, heading, [
    note && h('p', { class: 'quiet' }, note),
    look === 'good' && orphans > 0 && h('p', { class: 'quiet' }, 'An orphaned shard starts again when it gets its next message.'),
    unchecked.length > 0 && h('p', { class: 'quiet' }, `Not checked on ${unchecked.join(', ')}: add or upgrade the package there.`),
    problems.length > 0 && drawProblemList(problems),
  ]);
}

/** Replaces the list while the page has lost its member. @param {string} heading @param {string} note */
export function drawOutage(heading, note) { drawSection('lost', heading, [h('p', { class: 'quiet' }, note)]); }

/** @param {string} look @param {string} heading @param {import('./render.js').Child[]} content */
export function drawSection(look, heading, content) {
  const section = find('#problems');
  section.hidden = false;
  section.dataset.look = look;
  render(section, [h('h2', { 'aria-live': 'polite' }, heading), ...content]);
}

/** The kind of a problem and its actor. @param {Problem} problem */
export const describeProblem = ({ check, actor }) => `${titles[check] ?? check} ${actor}`.trim();

/** The counts in a message differ between members. @param {Problem} problem */
const wordingOf = ({ message = '' }) => message.replace(/\d+/g, '0');

/** @param {Problem} problem */
const rankOf = ({ check }) => (Object.keys(titles).indexOf(check) + 1) || Number.MAX_SAFE_INTEGER;

/** @param {Problem} a @param {Problem} b */
const isAlike = (a, b) => a.check === b.check && a.actor === b.actor && wordingOf(a) === wordingOf(b);

/** @param {Problem} a @param {Problem} b */
function isRelated(a, b) {
  const hasSame = (/** @type {'actor' | 'exception'} */ field) => Boolean(a[field]) && a[field] === b[field];
  return hasSame('actor') || hasSame('exception') || isAlike(a, b);
}

/** Each group starts with its first problem. @param {Problem[]} problems @param {(a: Problem, b: Problem) => boolean} belongs */
function groupBy(problems, belongs) {
  /** @type {Problem[][]} */
  const groups = [];
  for (const problem of problems) {
    const group = groups.find(each => each.some(other => belongs(other, problem)));
    if (group) group.push(problem); else groups.push([problem]);
  }
  return groups;
}

/**
 * One bug often shows in several ways, and on several members. Problems with the same actor or exception count as one, and the usual
 * cause comes first. Within such a group, only those that say the same are merged.
 * @param {Problem[]} problems
 */
export function groupProblems(problems) {
  const sorted = problems.toSorted((a, b) => rankOf(a) - rankOf(b) || Date.parse(a.since) - Date.parse(b.since));
  return groupBy(sorted, isRelated).map(related => groupBy(related, isAlike));
}

/**
 * @param {Problem[]} problems
 * @param {(node: string) => import('./render.js').Child} [drawLink] makes the list compact: only a single problem is open at first
 */
export function drawProblemList(problems, drawLink) {
  const entries = groupProblems(problems).flatMap(group => group.map((alike, i) => ({ alike, isSymptom: i > 0 })));
  return h('ul', { tabindex: !drawLink && '0', 'aria-label': 'Problems' }, entries.map(({ alike, isSymptom }) => {
    const { summary, details } = describeAlike(alike);
    const content = drawLink
      ? [drawLink(alike[0].node), h('details', { open: entries.length === 1 }, h('summary', {}, summary), details)]
      : [h('div', {}, summary), ...details];
    return h('li', { 'data-check': alike[0].check, class: isSymptom && 'symptom' }, content);
  }));
}

/** @param {Problem[]} alike */
function describeAlike(alike) {
  const [{ check, node, actor, since, message, remedy }, ...others] = alike;
  const exception = alike.find(problem => problem.exception)?.exception;
  const elsewhere = others.length > 0 ? ` (also on ${others.map(problem => problem.node).join(', ')})` : '';
  return {
    summary: [
      h('strong', {}, titles[check] ?? check), ' ', actor && h('code', {}, actor),
      ` on ${node} since `, h('time', { datetime: since }, timeOf(since)), elsewhere,
    ],
    details: [
      h('div', {}, message),
      exception && h('div', {}, 'Last exception: ', h('code', {}, exception)),
      h('div', { class: 'remedy' }, remedy),
    ],
  };
}

/** The local time, with the date unless it is today. @param {string} text */
function timeOf(text) {
  const time = new Date(text);
  const date = time.toDateString() === new Date().toDateString() ? '' : `${time.toLocaleDateString('en-CA')} `;
  return date + clockOf(time.getTime());
}
