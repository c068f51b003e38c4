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
  monitoring: 'Monitoring fails',
};

/**
 * Fills #problems. Its data-look also keeps the status lines from being green: see problems.css.
 * @param {{ selfNode: string, problems?: Problem[], unchecked?: string[] }} overview
 * @param {string[]} silent the members without a recent report
 */
export function drawProblems({ selfNode, problems = [], unchecked = [] }, silent) {
  const groups = groupAlike(problems);
  const unknown = silent.filter(node => node !== selfNode);
  const section = find('#problems');
  section.hidden = false;
  section.dataset.look = groups.length > 0 ? 'bad' : unknown.length > 0 ? 'unknown' : 'good';
  const heading = groups.length === 0 ? 'No problems found' : `${groups.length} problem${groups.length === 1 ? '' : 's'}`;
  render(section, [
    h('h2', { 'aria-live': 'polite' }, heading),
    unknown.length > 0 && h('p', { class: 'quiet' }, `Unknown on ${unknown.join(', ')}: no recent report.`),
    unchecked.length > 0 && h('p', { class: 'quiet' }, `Not checked on ${unchecked.join(', ')}: add or upgrade the package there.`),
    groups.length > 0 && h('ul', { tabindex: '0', 'aria-label': 'Problems' }, groups.map(drawGroup)),
  ]);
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
