import { request } from './access.js';
import { seconds } from './dom.js';
import { Histories } from './history.js';
import { byName } from './model.js';
import { drawProblems } from './problems.js';
import { find, h, render } from './render.js';
import { drawShards } from './shards.js';

// What the live page adds for `cluster.sh up --app`: the application's traffic, problems, members, singletons and regions.
// It also shows the notice about old code, for any local cluster.

/** @typedef {import('./render.js').Child} Child */
/**
 * @typedef {{ node: string, roles: string[], memoryBytes: number, uptimeSeconds: number, regions: string[],
 *   shards: { type: string, entities: number }[], singletons: { path: string, isRunning: boolean }[],
 *   problems: import('./problems.js').Problem[] }} Report
 */

export class ApplicationView {
  #source;
  #onAction;
  #histories = new Histories();
  #form = { route: '', expect: '', rate: '10' };
  #isBusy = false;
  #error = '';

  /** @param {import('./source.js').Source} source @param {() => void} onAction */
  constructor(source, onAction) {
    this.#source = source;
    this.#onAction = onAction;
  }

  /** @param {string} [next] the label of the button to try next */
  draw(next) {
    const { code, model, history } = this.#source;
    const oldNodes = code?.oldNodes ?? [];
    find('#old-code').hidden = oldNodes.length === 0;
    render(find('#old-code'), [`Old code runs on ${oldNodes.join(', ')}. To load your changes, run `, h('code', {}, code?.restart)]);
    if (!code?.app) return;

    const { nonMembers } = code.app;
    const nodes = [...model.nodes.values()].filter(node => !nonMembers.includes(node.name));
    /** @type {Report[]} */
    const reports = nodes.filter(node => node.fresh && node.process === 'running').map(node => node.report);
    const silent = nodes.filter(node => node.process !== 'ended' && !reports.includes(node.report)).map(node => node.name);
    const problems = reports.flatMap(report => report.problems);
    const members = nodes.filter(node => node.state !== 'gone')
      .map(({ name, state }) => ({ node: name, isReachable: state !== 'unreachable' }));
    const orphans = history.at().shards.filter(shard => shard.look === 'orphan').length;
    drawProblems({ members, problems }, reports.length === 0 ? nodes.map(node => node.name) : silent, orphans);
    render(find('h1'), [`ActorDist: ${code.app.name}`]);
    this.#drawForm(code.app.routes, next);
    render(find('#application'), [
      h('h2', {}, 'Members'), this.#members(reports, history.last.states),
      h('h2', {}, 'Singletons'), drawSingletons(reports),
      h('h2', {}, 'Shard regions'), this.#regions(reports, history.last.states),
    ]);
  }

  /** @param {string[]} defaultRoutes @param {string} [next] */
  #drawForm(defaultRoutes, next) {
    const { state = 'ended', rate } = this.#source.traffic ?? {};
    const isIdle = state === 'ended';
    const form = this.#form;
    if (!isIdle) form.rate = String(rate);
    /** @type {(name: 'route' | 'expect' | 'rate', label: string, attributes: object) => Child} */
    const field = (name, label, attributes) => h('label', {}, `${label} `, h('input', {
      id: `app-${name}`, value: form[name], disabled: !isIdle, autocomplete: 'off', spellcheck: 'false', ...attributes,
      oninput: (/** @type {Event} */ event) => { form[name] = /** @type {HTMLInputElement} */ (event.target).value; },
    }));
    find('#save-answers').hidden = false;
    const isWaiting = this.#isBusy || state === 'ending' || state === 'auditing';
    const hasDefault = defaultRoutes.length > 0;
    render(find('#app-traffic'), [
      h('button', { id: 'app-send', type: 'submit', class: next === 'Start traffic' && 'next', disabled: isWaiting },
        isIdle ? 'Start traffic' : 'Stop traffic'),
      field('route', 'Route', {
        placeholder: hasDefault ? defaultRoutes.join(', then ') : 'such as PUT /orders/{id} {"amount": 1}',
        required: !hasDefault && 'required',
        title: 'A method, a path and optionally a body. {id} is unique per request.',
      }),
      field('expect', 'Answer must contain', { size: 10 }),
      field('rate', 'Requests/s', { type: 'number', min: 1, max: 1000, required: 'required' }),
      h('p', { id: 'app-error', class: 'violated', role: 'alert' }, this.#error),
    ]);
    find('#app-traffic').onsubmit = event => {
      event.preventDefault();
      this.#send(isIdle);
    };
  }

  /** @param {boolean} starts */
  async #send(starts) {
    const query = new URLSearchParams(Object.entries(this.#form).filter(([, value]) => value.trim() !== ''));
    this.#isBusy = true;
    this.#error = '';
    this.#onAction();
    const { error = '' } = await request(`/lab/traffic?${query}`, { method: starts ? 'POST' : 'DELETE' }).then(reply => reply.json())
      .catch(() => ({ error: 'The lab did not reply, so the outcome is unknown.' }));
    this.#error = error;
    this.#isBusy = false;
  }

  /** @param {Report[]} reports @param {Record<string, string>} states */
  #members(reports, states) {
    const { oldNodes = [], app = null } = this.#source.code ?? {};
    const rows = Object.keys(states).sort(byName).map(node => {
      const report = reports.find(each => each.node === node);
      const state = h('span', { class: states[node] === 'up' ? 'state-good' : 'state-bad' }, states[node]);
      const address = h('a', { href: app?.addresses[node], target: '_blank' }, app?.addresses[node]);
      if (!report) return [node, state, address, app?.nonMembers.includes(node) ? 'no member' : '', '', '', '', '', ''];
      const code = oldNodes.includes(node) ? h('span', { class: 'state-warn' }, 'old') : 'current';
      return [
        node, state, address, report.roles.join(', '), code, `${report.shards.length}`, `${entitiesIn(report.shards)}`,
        `${Math.round(report.memoryBytes / 2 ** 20)} MiB`, seconds(report.uptimeSeconds),
      ];
    });
    return drawTable('members', ['Node', 'State', 'HTTP', 'Roles', 'Code', 'Shards', 'Entities', 'Memory', 'Uptime'], rows);
  }

  /** @param {Report[]} reports @param {Record<string, string>} states */
  #regions(reports, states) {
    const { model } = this.#source;
    const regions = [...new Set(reports.flatMap(report => report.regions))].sort(byName).map(region => {
      const history = this.#histories.of(region);
      history.observe(model, region);
      const shards = reports.flatMap(report => report.shards.filter(shard => shard.type === region));
      const hosts = Object.entries(states).filter(([node]) => model.nodes.get(node)?.report?.regions.includes(region));
      return h('div', {}, h('h3', {}, `${region}: ${shards.length} shards, ${entitiesIn(shards)} entities`),
        drawShards(region, { ...history.at(), states: Object.fromEntries(hosts) }));
    });
    return h('div', { class: 'pair' }, regions.length > 0 ? regions : h('p', { class: 'quiet' }, 'No shard regions found.'));
  }
}

/** @param {Report[]} reports */
function drawSingletons(reports) {
  const all = reports.flatMap(({ node, singletons }) => singletons.map(singleton => ({ node, ...singleton })));
  const rows = [...new Set(all.map(({ path }) => path))].sort(byName).map(path => {
    const hosts = all.filter(each => each.path === path && each.isRunning).map(({ node }) => node);
    return [path, h('span', { class: hosts.length !== 1 && 'state-warn' }, hosts.join(', ') || 'no instance found')];
  });
  return rows.length > 0 ? drawTable('singletons', ['Manager', 'Runs on'], rows) : h('p', { class: 'quiet' }, 'No singletons found.');
}

/** @param {string} name @param {string[]} columns @param {Child[][]} rows */
function drawTable(name, columns, rows) {
  return h('div', { id: `app-${name}`, class: 'wide', tabindex: 0, role: 'region', 'aria-label': `Table of ${name}` },
    h('table', {},
      h('thead', {}, h('tr', {}, columns.map(title => h('th', { scope: 'col' }, title)))),
      h('tbody', {}, rows.map(cells => h('tr', {}, cells.map(cell => h('td', {}, cell)))))));
}

/** @param {{ entities: number }[]} shards */
function entitiesIn(shards) { return shards.reduce((sum, shard) => sum + shard.entities, 0); }
