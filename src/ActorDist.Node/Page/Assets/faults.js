import { request } from './access.js';
import { byName } from './model.js';
import { isRepeatedClick } from './press.js';
import { find, h, render } from './render.js';
import { isAbsent } from './ring.js';
import { whileShown } from './views.js';

// The buttons of the Cluster view. Nodes inject faults themselves. Only the lab can start processes and traffic.

/** @typedef {[method: string, path: string, body?: object]} Call */

const errorShownMs = 20_000;

/** @param {boolean} isLab @param {string[]} side @param {string[]} alive @returns {Call} */
export function partitionCall(isLab, side, alive) {
  if (isLab) return ['POST', `/lab/partition?nodes=${side.join()}`];
  return ['POST', '/v1/faults', { shape: 'partition', a: side, b: alive.filter(name => !side.includes(name)) }];
}

/** @param {boolean} isLab @returns {Call} */
export const healCall = isLab => ['DELETE', isLab ? '/lab/partition' : '/v1/faults'];

/**
 * A node's own dashboard may belong to a cluster that is in use, so it asks first.
 * @param {import('./model.js').Model} model @param {string} action
 */
export const isConfirmed = ({ processes, features }, action) => processes || features.includes('stage') || confirm(`${action}. Continue?`);

export class Faults {
  /** The node that the buttons act on. */
  selected = '';
  #peer = '';
  #isOneWay = false;
  #rate = '10';
  #error = '';
  #errorAt = 0;
  /** The actions in progress, by call. @type {Map<string, string>} */
  #pending = new Map();
  #source;
  #connection;
  #onAction;

  /** @param {import('./source.js').Source} source @param {import('./connection.js').Connection} connection @param {() => void} onAction */
  constructor(source, connection, onAction) {
    this.#source = source;
    this.#connection = connection;
    this.#onAction = onAction;
    // A click right after a choice must act on that choice.
    find('#actions').addEventListener('change', () => this.draw());
    // If a poll fails, the last known faults stay in the drawing.
    whileShown(['cluster', 'data'], 1000, async () => this.#hasFaults && await connection.get('/v1/faults').then(reply => reply.json())
      .then(({ nodes }) => nodes && source.model.takeFaults(nodes), () => {}));
  }

  get isOffered() { return this.#hasFaults || Boolean(this.#source.model.processes); }

  get #hasFaults() { return this.#source.model.features.includes('faults'); }

  draw() {
    const { isLab, history: { last: { states } } } = this.#source;
    if (Date.now() - this.#errorAt > errorShownMs) this.#error = '';
    const names = Object.keys(states).sort(byName);
    if (!names.includes(this.selected)) this.selected = names[1] ?? names[0] ?? '';
    const group = (/** @type {import('./render.js').Child[]} */ children) => h('div', { class: 'group' }, children);
    render(find('#actions'), !this.isOffered || names.length === 0 ? [] : [
      isLab && group(this.#trafficButtons()),
      group([choice('fault-node', 'Node', names, this.selected, node => { this.selected = node; }), ...this.#nodeButtons(states)]),
      isLab && group([
        this.#button('add', 'Add a node', 'Adding a node', ['POST', '/lab/nodes?wait=false']),
        this.#button('repair', 'Repair', 'Healing all faults and restarting all processes', ['POST', '/lab/repair']),
      ]),
      this.#hasFaults && group(this.#networkButtons(names.filter(name => !isAbsent(states[name])))),
      h('p', { id: 'fault-result', role: 'status', class: this.#error ? 'violated' : 'quiet' },
        this.#error || [...this.#pending.values()].map(doing => `${doing} …`).join(' ')),
    ]);
  }

  #trafficButtons() {
    const { state = 'ended', rate } = this.#source.traffic ?? {};
    if (state !== 'ended') this.#rate = String(rate);
    const rates = [...new Set(['5', '10', '20', '50', '100', this.#rate])].sort(byName);
    return [
      state === 'ended' ? this.#button('traffic', 'Start traffic', 'Starting traffic', ['POST', `/lab/traffic?rate=${this.#rate}`])
        : this.#button('traffic', 'Stop traffic', 'Running the final audit', ['DELETE', '/lab/traffic'], state === 'running'),
      choice('traffic-rate', 'Requests/s', rates, this.#rate, chosen => { this.#rate = chosen; }, state !== 'ended'),
    ];
  }

  /** @param {Record<string, string>} states */
  #nodeButtons(states) {
    const [{ isLab, model }, node] = [this.#source, this.selected];
    const [isAlive, isPaused] = [!isAbsent(states[node]), states[node] === 'paused'];
    /** @type {(verb: string, otherwise?: Call) => Call} */
    const call = (verb, otherwise) => (!isLab && otherwise ? otherwise : ['POST', `/lab/nodes/${node}/${verb}?wait=false`]);
    const pause = call('pause', ['POST', '/v1/faults/process', { node, fault: 'pause', for: '5s' }]);
    return [
      this.#button('kill', 'Kill', `Killing ${node}`, call('kill', ['POST', '/v1/faults/process', { node, fault: 'kill' }]), isAlive),
      isLab && this.#button('stop', 'Stop', `Stopping ${node} gracefully`, call('stop'), isAlive && !isPaused),
      isLab && isPaused ? this.#button('pause', 'Resume', `Resuming ${node}`, call('resume'))
        : this.#button('pause', isLab ? 'Pause' : 'Pause 5 s', `Pausing ${node}`, pause, isAlive),
      model.processes
        && this.#button('start', 'Restart', `Starting ${node}`, call('start', ['POST', `/stage/nodes/${node}/start`]), !isAlive),
      this.#source.application && h('button', { id: 'fault-log', type: 'button', title: `The log of ${node}`, 'data-log': node }, 'Log'),
    ];
  }

  /** @param {string[]} alive */
  #networkButtons(alive) {
    const [{ isLab }, node] = [this.#source, this.selected];
    const first = Math.max(0, alive.indexOf(node));
    const minority = [...alive, ...alive].slice(first, first + Math.max(1, Math.floor((alive.length - 1) / 2)));
    const peers = [...alive.filter(name => name !== node), ...this.#source.code?.app?.dependencies ?? []];
    if (!peers.includes(this.#peer)) this.#peer = peers[0] ?? '';
    /** @type {(id: string, label: string, side: string[]) => import('./render.js').Child} */
    const partition = (id, label, side) =>
      this.#button(id, label, `Cutting off ${side.join(', ')}`, partitionCall(isLab, side, alive), alive.length > 1);
    /** @type {(shape: string, label: string, doing: string, delay?: string) => import('./render.js').Child} */
    const link = (shape, label, doing, delay) => this.#button(shape, label, `${doing} the link from ${node} to ${this.#peer}`,
      ['POST', '/v1/faults', { shape, from: node, to: this.#peer, oneWay: this.#isOneWay, delay }], peers.length > 0);
    /** @type {(id: string, label: string, skew: string) => import('./render.js').Child} */
    const clock = (id, label, skew) => this.#button(id, label, `Setting the clock of ${node}`, ['PUT', '/v1/faults/clock', { node, skew }]);
    return [
      partition('partition', 'Partition', minority),
      this.#button('heal', 'Heal', 'Healing all links', healCall(isLab)),
      h('details', { id: 'more-faults' }, h('summary', {}, 'More'), h('div', {},
        h('p', {}, partition('isolate', `Isolate ${node}`, [node]),
          clock('late', 'Clock −5 s', '-5s'), clock('right', 'Reset clock', '0s')),
        h('p', {}, choice('fault-to', `Link from ${node} to`, peers, this.#peer, peer => { this.#peer = peer; }),
          h('label', {}, h('input', { type: 'checkbox', onchange: () => { this.#isOneWay = !this.#isOneWay; } }), ' one way'),
          link('cut', 'Cut', 'Cutting'), link('slow', 'Slow', 'Slowing', '300ms'), link('mend', 'Heal', 'Healing')))),
    ];
  }

  /** @param {string} id @param {string} label @param {string} doing @param {Call} call */
  #button(id, label, doing, call, isPossible = true) {
    const disabled = !isPossible || this.#pending.has(JSON.stringify(call)) || this.#connection.isElsewhere;
    const onclick = (/** @type {MouseEvent} */ event) => !isRepeatedClick(event) && this.#send(JSON.stringify(call), doing, call);
    return h('button', { id: `fault-${id}`, type: 'button', title: doing, disabled, onclick }, label);
  }

  /** @param {string} id @param {string} doing @param {Call} call */
  async #send(id, doing, [method, path, body]) {
    if (!isConfirmed(this.#source.model, doing)) return;
    this.#pending.set(id, doing);
    this.#error = '';
    document.querySelector('#more-faults')?.removeAttribute('open');
    this.#onAction();
    try {
      const content = body && { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
      const reply = await request(path, { method, ...content });
      const { error, nodes } = await reply.json();
      if (!reply.ok) this.#error = error ?? `${doing} failed on some nodes: ${JSON.stringify(nodes)}`;
    } catch {
      this.#error = `${doing} got no reply. The outcome is unknown.`;
    }
    this.#errorAt = Date.now();
    this.#pending.delete(id);
  }
}

/** @param {string} id @param {string} label @param {string[]} options @param {string} value @param {(value: string) => void} choose */
function choice(id, label, options, value, choose, disabled = false) {
  const onchange = (/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value);
  return h('label', {}, `${label} `, h('select', { id, value, disabled, onchange }, options.map(option => h('option', {}, option))));
}
