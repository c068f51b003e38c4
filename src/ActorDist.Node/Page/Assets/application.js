import { inRegion } from './appregions.js';
import { TrafficForm } from './apptraffic.js';
import { drawLogButton } from './banner.js';
import { seconds } from './dom.js';
import { byName } from './model.js';
import { startLogs } from './output.js';
import { drawRebuild } from './rebuild.js';
import { find, h, render } from './render.js';
import { drawShards } from './shards.js';

// What the live page adds for `cluster.sh up --app`: the form for traffic, and the tables of members, singletons and regions.

/** @typedef {import('./render.js').Child} Child */
/**
 * @typedef {{ node: string, roles: string[], memoryBytes: number, uptimeSeconds: number, regions: string[],
 *   shards: { type: string, entities: number }[], singletons: { path: string, isRunning: boolean }[] }} Report
 */

/** The other views and the Key layer need the routes of ActorDist nodes. @param {import('./run.js').Run} run */
export function leaveNodeViews({ application }) {
  const isNodeView = document.body.dataset.shows !== 'cluster' || /^#key(\/|$)/.test(location.hash);
  if (application && isNodeView) location.replace('#cluster');
}

export class ApplicationView {
  #source;
  #form;

  /** @param {import('./source.js').Source} source @param {() => void} onAction */
  constructor(source, onAction) {
    this.#source = source;
    this.#form = new TrafficForm(source, onAction);
    startLogs();
  }

  /** @param {string} [next] the label of the button to try next */
  draw(next) {
    const { code, model, history } = this.#source;
    drawRebuild(this.#source);
    if (!code?.app) return;

    const { nonMembers } = code.app;
    const nodes = [...model.nodes.values()].filter(node => !nonMembers.includes(node.name));
    /** @type {Report[]} */
    const reports = nodes.filter(node => node.fresh && node.process === 'running').map(node => node.report);
    render(find('h1'), [`ActorDist: ${code.app.name}`]);
    find('#save-answers').hidden = false;
    this.#form.draw(code.app, next);
    render(find('#application'), [
      h('h2', {}, 'Members'), this.#members(reports, history.last.states),
      h('h2', {}, 'Singletons'), drawSingletons(reports),
      h('h2', {}, 'Shard regions'), this.#regions(reports, history.last.states),
    ]);
  }

  /** @param {Report[]} reports @param {Record<string, string>} states */
  #members(reports, states) {
    const { oldNodes = [], app = null } = this.#source.code ?? {};
    const rows = Object.keys(states).sort(byName).map(node => {
      const report = reports.find(each => each.node === node);
      const state = h('span', { class: states[node] === 'up' ? 'state-good' : 'state-bad' }, states[node]);
      const address = h('a', { href: app?.addresses[node], target: '_blank' }, app?.addresses[node]);
      const role = app?.nonMembers.includes(node) ? 'no member' : '';
      if (!report) return [node, state, address, role, '', '', '', '', '', drawLogButton(node)];
      const code = oldNodes.includes(node) ? h('span', { class: 'state-warn' }, 'old') : 'current';
      return [
        node, state, address, report.roles.join(', '), code, `${report.shards.length}`, `${entitiesIn(report.shards)}`,
        `${Math.round(report.memoryBytes / 2 ** 20)} MiB`, seconds(report.uptimeSeconds), drawLogButton(node),
      ];
    });
    return drawTable('members', ['Node', 'State', 'HTTP', 'Roles', 'Code', 'Shards', 'Entities', 'Memory', 'Uptime', 'Log'], rows);
  }

  /** @param {Report[]} reports @param {Record<string, string>} states */
  #regions(reports, states) {
    const { model } = this.#source;
    const regions = [...new Set(reports.flatMap(report => report.regions))].sort(byName).map(region => {
      const moment = inRegion(this.#source.at(Infinity), region);
      const drawn = moment.shards.map(shard => ({ ...shard, id: shard.id.slice(region.length + 1) }));
      const shards = reports.flatMap(report => report.shards.filter(shard => shard.type === region));
      const hosts = Object.entries(states).filter(([node]) => model.nodes.get(node)?.report?.regions.includes(region));
      return h('div', {}, h('h3', {}, `${region}: ${shards.length} shards, ${entitiesIn(shards)} entities`),
        drawShards(region, { ...moment, shards: drawn, states: Object.fromEntries(hosts) }));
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
