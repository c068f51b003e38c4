import { request } from './access.js';
import { drawActors } from './actorcards.js';
import { arrowsOf, flowsOf } from './actorgraph.js';
import { EntityFinder } from './entities.js';
import { nodesToAsk } from './layers.js';
import { byName } from './model.js';
import { NodePoller } from './observations.js';
import { find, h, render } from './render.js';
import { RequestFollower } from './requesttrace.js';
import { isAbsent } from './ring.js';
import { baseOf } from './story.js';

// The Actors layer. It keeps only each node's last report, so it always shows the present and is not part of a saved run.

/** @typedef {import('./actorgraph.js').Report} Report */

const interval = 2000;
const staleAfter = 6000;
const mostListed = 200;

export class ActorLayer {
  #source;
  #connection;
  #select;
  #poller = new NodePoller();
  /** @type {Map<string, { report: Report, at: number }>} */
  #answers = new Map();
  #showsAkka = false;
  #type = '';
  #node = '';
  #entities;
  #follower;

  /**
   * @param {import('./source.js').Source} source @param {import('./connection.js').Connection} connection
   * @param {(node: string) => void} select also redraws the page
   */
  constructor(source, connection, select) {
    this.#source = source;
    this.#connection = connection;
    this.#select = select;
    this.#entities = new EntityFinder((node, query) => this.#ask(node, `/entities${query}`), node => select(node ?? this.#node));
    this.#follower = new RequestFollower(() => select(this.#node));
  }

  /** Call it often while the layer is visible. @param {string[]} nodes */
  poll(nodes) {
    this.#poller.poll(nodes, interval, async node => {
      const report = await this.#ask(node, '');
      if (report) this.#answers.set(node, { report, at: performance.now() });
    });
  }

  /** @param {string} selected @param {boolean} isLive */
  draw(selected, isLive) {
    const { states, links } = this.#source.history.last;
    const all = Object.keys(states).filter(name => states[name] !== 'gone');
    const names = nodesToAsk(all, [selected]).sort(byName);
    const node = names.includes(selected) ? selected : names[0] ?? '';
    // The new node may lack the row whose click would show all arrows again.
    if (node !== this.#node) this.#type = '';
    this.#node = node;
    const cutOff = names.filter(name => [links[`${node}>${name}`], links[`${name}>${node}`]].includes('cut'));
    const members = names.map(name => this.#memberOf(name, states[name]));
    const reports = new Map(members.flatMap(({ name, report }) => (report ? [[name, report]] : [])));
    const focus = { node, showsAkka: this.#showsAkka, type: this.#type };
    const flows = flowsOf(reports, focus);
    const { arrows, omitted } = arrowsOf(flows, focus);
    const isCounted = members.some(({ report }) => report?.messages);
    const notes = [
      !isLive && 'This layer always shows the present.',
      cutOff.length > 0 && `${node} is cut off from ${cutOff.join(', ')}.`,
      omitted > 0 && `${omitted} rarer arrows are only in the table below.`,
      all.length > names.length && `${all.length - names.length} more nodes are not shown.`,
      ...new Set([...reports.values()].flatMap(report => report.gaps)),
    ];
    const narrow = (/** @type {string} */ type) => this.#change(() => { this.#type = type === this.#type ? '' : type; });
    const app = this.#source.code?.app;
    this.#follower.drawTrace(this.#showsAkka);
    find('#message-table').hidden = !isCounted;
    render(find('#message-table'), drawMessages(flows, focus.node));
    return {
      drawing: drawActors(members, arrows, focus, { select: this.#select, narrow }),
      legend: isCounted && h('p', { class: 'legend quiet' },
        '(outside) is code that is no actor, such as an HTTP handler, a task or an Ask. A grey arrow is idle now.'),
      caption: [h('p', {}, isCounted ? describeFocus(focus) : 'The actors of each node by type.', ' ', notes.filter(Boolean).join(' '))],
      panel: [
        this.#drawAkkaSwitch(),
        app && this.#follower.drawForm(focus.node, app.routes[0]),
        this.#entities.draw(focus.node, reports.get(focus.node)?.shards ?? [], all.filter(name => !isAbsent(states[name]))),
      ],
    };
  }

  /** @param {string} name @param {string} state */
  #memberOf(name, state) {
    if (isAbsent(state)) this.#answers.delete(name);
    const answer = this.#answers.get(name);
    if (answer && performance.now() - answer.at < staleAfter) return { name, state, report: answer.report, note: '' };
    return { name, state, note: isAbsent(state) ? 'No actors' : 'No recent report' };
  }

  #drawAkkaSwitch() {
    const onchange = () => this.#change(() => {
      this.#showsAkka = !this.#showsAkka;
      this.#type = '';
    });
    return h('label', {}, h('input', { id: 'show-akka', type: 'checkbox', checked: this.#showsAkka && 'checked', onchange }),
      ' Show Akka’s own actors');
  }

  /** @param {() => void} change */
  #change(change) {
    change();
    this.#select(this.#node);
  }

  /** Resolves to undefined if the node does not answer. @param {string} node @param {string} path */
  async #ask(node, path) {
    const base = baseOf(this.#source.model, node);
    if (!base && (this.#source.model.processes || node !== this.#connection.node)) return undefined;
    return await request(`${base}/cluster/actors${path}`, { signal: AbortSignal.timeout(staleAfter) })
      .then(reply => (reply.ok ? reply.json() : undefined)).catch(() => undefined);
  }
}

/** @param {import('./actorgraph.js').Focus} focus */
function describeFocus({ node, type }) {
  if (type !== '') return `Only the messages of ${type} are shown. Click its row on ${node} again to see all.`;
  return `The messages within ${node} are on its left, and those between nodes on its right. Click one of its rows, or another node.`;
}

/** @param {import('./actorgraph.js').Flow[]} flows @param {string} node */
function drawMessages(flows, node) {
  const rows = flows.slice(0, mostListed).map(({ fromNode, from, message, toNode, to, perSecond, count }) =>
    [`${from} on ${fromNode}`, message, `${to} on ${toNode}`, `${perSecond}`, `${count}`]);
  return [
    h('h2', {}, `Messages to and from ${node}`),
    h('div', { class: 'wide tall', tabindex: 0, role: 'region', 'aria-label': 'Table of messages' }, h('table', {},
      h('thead', {}, h('tr', {}, ['From', 'Message', 'To', 'Per second', 'So far'].map(title => h('th', { scope: 'col' }, title)))),
      h('tbody', {}, rows.map(cells => h('tr', {}, cells.map(cell => h('td', {}, cell))))))),
    h('p', { class: 'quiet' }, flows.length > mostListed && `${flows.length - mostListed} rarer ones are listed by pbm app messages.`),
  ];
}
