import { request } from './access.js';
import { find, h, render } from './render.js';
import { defaultsOf, queryOf } from './trafficfields.js';

// The form that starts the traffic to an application. While traffic runs, it shows that traffic, wherever it was started.

/** @typedef {import('./render.js').Child} Child */
/** @typedef {import('./run.js').App} App */
/** @typedef {import('./trafficfields.js').Fields} Fields */

const models = ['set', 'register', 'counter', 'siblings', 'none'];

export class TrafficForm {
  /** What the user has changed. The rest follows the file. @type {Partial<Fields>} */
  #edits = {};
  #isBusy = false;
  #error = '';
  #source;
  #onAction;

  /** @param {import('./source.js').Source} source @param {() => void} onAction */
  constructor(source, onAction) {
    this.#source = source;
    this.#onAction = onAction;
  }

  /** @param {App} app @param {string} [next] the label of the button to try next */
  draw(app, next) {
    const { traffic } = this.#source;
    const isIdle = !traffic || traffic.state === 'ended';
    const isWaiting = this.#isBusy || (!isIdle && traffic.state !== 'running');
    const defaults = defaultsOf(app);
    const idleLabel = this.#isBusy ? 'Trying the calls …' : 'Start traffic';
    render(find('#app-traffic'), [
      h('button', { id: 'app-send', type: 'submit', class: next === 'Start traffic' && 'next', disabled: isWaiting },
        isIdle ? idleLabel : 'Stop traffic'),
      isIdle ? h('div', { id: 'app-fields' }, this.#fields(defaults)) : drawRunning(traffic),
      h('p', { id: 'app-error', class: 'violated', role: 'alert' }, this.#error),
    ]);
    find('#app-traffic').onsubmit = event => {
      event.preventDefault();
      this.#send(isIdle ? 'POST' : 'DELETE', queryOf({ ...defaults, ...this.#edits }, defaults));
    };
  }

  /** @param {Fields} defaults @returns {Child[]} */
  #fields(defaults) {
    const fields = { ...defaults, ...this.#edits };
    /** @type {(name: 'write' | 'read' | 'expect' | 'rate', label: string, attributes: object) => Child} */
    const field = (name, label, attributes) =>
      drawField(`app-${name}`, label, fields[name], value => this.#edit({ [name]: value }), attributes);
    const route = (/** @type {string} */ text, /** @type {number} */ i) => drawField(
      i === 0 ? 'app-route' : `app-route-${i + 1}`, i === 0 ? 'Route' : 'then', text,
      value => this.#edit({ routes: fields.routes.with(i, value) }),
      { class: 'call', required: i === 0 && 'required', placeholder: 'PUT /orders/{id} {"amount": 1}' });
    const call = { class: 'call', required: 'required', title: 'A method, a path and optionally a body' };
    const isRetryFixed = defaults.retry && (fields.write === defaults.write || fields.read === defaults.read);
    const onchange = (/** @type {Event} */ event) => this.#edit({ model: inputOf(event).value });
    return [
      h('label', { title: 'What the writes do. With none, the answers are only counted.' }, 'Check ',
        h('select', { id: 'app-model', value: fields.model, onchange }, models.map(model => h('option', {}, model)))),
      ...fields.model === 'none' ? [...fields.routes.map(route), field('expect', 'Answer must contain', { size: 10 })] : [
        field('write', 'Write', { ...call, placeholder: 'POST /carts/{key}/items/{value}' }),
        field('read', 'Read', { ...call, placeholder: 'GET /carts/{key}' }),
        h('label', { title: isRetryFixed ? 'actordist.json turns this on.' : 'Send an unanswered write again.' }, h('input', {
          id: 'app-retry', type: 'checkbox', checked: isRetryFixed || fields.retry, disabled: isRetryFixed,
          onchange: (/** @type {Event} */ event) => this.#edit({ retry: inputOf(event).checked }),
        }), ' Retry'),
      ],
      field('rate', 'Requests/s', { type: 'number', min: 1, max: 1000, required: 'required' }),
    ];
  }

  /** @param {Partial<Fields>} change */
  #edit(change) { this.#edits = { ...this.#edits, ...change }; }

  /** @param {string} method @param {URLSearchParams} query */
  async #send(method, query) {
    this.#isBusy = true;
    this.#error = '';
    this.#onAction();
    const { error = '' } = await request(`/lab/traffic?${query}`, { method }).then(reply => reply.json())
      .catch(() => ({ error: 'The lab did not reply, so the outcome is unknown.' }));
    this.#error = error;
    this.#isBusy = false;
  }
}

/** @param {Event} event */
const inputOf = event => /** @type {HTMLInputElement} */ (event.target);

/** @param {string} id @param {string} label @param {string} value @param {(value: string) => void} edit @param {object} attributes */
function drawField(id, label, value, edit, attributes) {
  const oninput = (/** @type {Event} */ event) => edit(inputOf(event).value);
  return h('label', {}, `${label} `, h('input', { id, value, autocomplete: 'off', spellcheck: 'false', oninput, ...attributes }));
}

/** @param {import('./run.js').Traffic} traffic */
function drawRunning({ rate, answers }) {
  const { routes = [], claim = null, expect = null } = answers ?? {};
  const rule = claim ?? (expect ? `The answer must contain ${expect}` : 'The answers are counted, but not checked.');
  return h('p', { id: 'app-running' },
    `${rate}/s: `, routes.flatMap((route, i) => [i > 0 && ', then ', h('code', {}, route)]), h('span', { class: 'quiet' }, rule));
}
