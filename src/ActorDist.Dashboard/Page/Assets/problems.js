import { find, h, render } from './render.js';

// The list of problems at the top of an application's dashboard. The members find them, and this file only prints them.

/**
 * @typedef {{ check: string, node: string, actor: string, since: string, message: string, remedy: string,
 *   exception: string | null }} Problem
 */

/** @type {Record<string, string>} */
const titles = {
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
  const count = groupAlike(problems).length;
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
  const groups = groupAlike(problems);
  drawSection(look, heading, [
    note && h('p', { class: 'quiet' }, note),
    look === 'good' && orphans > 0 && h('p', { class: 'quiet' }, 'An orphaned shard starts again when it gets its next message.'),
    unchecked.length > 0 && h('p', { class: 'quiet' }, `Not checked on ${unchecked.join(', ')}: add or upgrade the package there.`),
    groups.length > 0 && h('ul', { tabindex: '0', 'aria-label': 'Problems' }, groups.map(drawGroup)),
  ]);
}

/** Replaces the list while the page has lost its member. @param {string} heading @param {string} note */
export function drawOutage(heading, note) { drawSection('lost', heading, [h('p', { class: 'quiet' }, note)]); }

/** @param {string} look @param {string} heading @param {import('./render.js').Child[]} content */
function drawSection(look, heading, content) {
  const section = find('#problems');
  section.hidden = false;
  section.dataset.look = look;
  render(section, [h('h2', { 'aria-live': 'polite' }, heading), ...content]);
}

/** Several members often report the same actor. Each group starts with its oldest problem. @param {Problem[]} problems */
function groupAlike(problems) {
  /** @type {Map<string, Problem[]>} */
  const groups = new Map();
  for (const problem of problems) {
    const key = JSON.stringify([problem.check, problem.actor || problem.message]);
    groups.set(key, [...groups.get(key) ?? [], problem]);
  }
  return [...groups.values()].map(group => group.sort((a, b) => Date.parse(a.since) - Date.parse(b.since)));
}

/** @param {Problem[]} group */
function drawGroup(group) {
  const [{ check, node, actor, since, message, remedy }, ...others] = group;
  const exception = group.find(problem => problem.exception)?.exception;
  const elsewhere = others.length > 0 ? ` (also on ${others.map(problem => problem.node).join(', ')})` : '';
  return h('li', { 'data-check': check },
    h('div', {},
      h('strong', {}, titles[check] ?? check), ' ', actor && h('code', {}, actor),
      ` on ${node} since `, h('time', { datetime: since }, timeOf(since)), elsewhere),
    h('div', {}, message),
    exception && h('div', {}, 'Last exception: ', h('code', {}, exception)),
    h('div', { class: 'remedy' }, remedy));
}

/** The local time, with the date unless it is today. @param {string} text */
function timeOf(text) {
  const time = new Date(text);
  return time.toDateString() === new Date().toDateString() ? time.toLocaleTimeString() : time.toLocaleString();
}
