import { request } from './access.js';
import { drawAgreement, drawCopies, drawLostWrites, drawWholeCopy } from './keycards.js';
import { KeyClient } from './keyclient.js';
import { KeyForm } from './keyform.js';
import { byName } from './model.js';
import { NodePoller, Observations } from './observations.js';
import { h } from './render.js';
import { baseOf } from './story.js';

// The Key layer: one CRDT, quorum object or register on every node. The URL names it, as in `#key/aw-set/basket`.

/** @typedef {import('./keycards.js').Copy} Copy */
/**
 * @typedef {{ type: string, name: string, typedName: string, keepers: string[], copies: Observations<Copy>, form: KeyForm,
 *   poller: NodePoller, shownAt: number }} WatchedKey
 */

const pollInterval = 600;
/** A key that is no longer shown is still sampled, so that rewinding and a saved run have its later changes. */
const backgroundInterval = 1500;
const sampledKeys = 10;
const keptKeys = 200;
/** @type {Record<string, string>} */
const exampleNames = { 'aw-set': 'basket', quorum: 'cart/alice', register: 'color' };

/** @param {string} type @param {string} name */
export const keyFragment = (type, name) => `#key/${type}/${encodeURIComponent(name)}`;

export class KeyLayer {
  /** The recently shown keys, by fragment. @type {Map<string, WatchedKey>} */
  #keys = new Map();
  /** @type {{ name: string, acts: string[], description: string, family: string }[]} */
  #crdtTypes = [];
  #model;
  #connection;
  #onAction;

  /**
   * @param {import('./model.js').Model} model @param {import('./connection.js').Connection} connection
   * @param {import('./keyform.js').OnAction} onAction
   */
  constructor(model, connection, onAction) {
    this.#model = model;
    this.#connection = connection;
    this.#onAction = onAction;
  }

  /** The times of all changes. */
  get times() { return this.#key.copies.times; }

  /** The keys of which a copy has been seen. @returns {import('./save.js').SavedKey[]} */
  get recorded() {
    return [...this.#keys.values()].map(({ type, name, keepers, copies }) => ({ type, name, keepers, copies: savedCopies(copies) }))
      .filter(({ copies }) => copies.some(([, spans]) => spans.some(span => span.value.values.length > 0)));
  }

  get #key() {
    const [, type = 'aw-set', encoded = ''] = /^#key\/([a-z0-9-]+)\/?(.*)/.exec(location.hash) ?? [];
    // Unlike decodeURIComponent, this accepts a stray percent sign.
    const decoded = new URLSearchParams(`name=${encoded.replace(/[+&]/g, encodeURIComponent)}`).get('name');
    const name = decoded || (exampleNames[type] ?? `my-${type}`);
    const fragment = keyFragment(type, name);
    const known = this.#keys.get(fragment);
    if (known) return known;
    /** @type {WatchedKey} */
    const key = {
      type, name, typedName: name, keepers: [], copies: new Observations(), form: new KeyForm(type, name, this.#onAction),
      poller: new NodePoller(), shownAt: 0,
    };
    this.#keys = new Map([...this.#keys].slice(1 - keptKeys)).set(fragment, key);
    return key;
  }

  /** Call it often while the layer is visible. @param {string[]} nodes */
  poll(nodes) {
    const key = this.#key;
    key.shownAt = performance.now();
    key.poller.poll(nodes, pollInterval, node => this.#ask(node, key));
  }

  /** Call it often, whatever is visible. @param {string[]} nodes */
  pollEarlier(nodes) {
    const latest = [...this.#keys.values()].sort((a, b) => b.shownAt - a.shownAt).slice(0, sampledKeys);
    for (const key of latest) key.poller.poll(nodes, backgroundInterval, node => this.#ask(node, key));
  }

  /**
   * @param {Record<string, string>} states
   * @param {{ time: number, replicas: string[], selected: string, select: (node: string) => void }} options
   * @returns {import('./layers.js').LayerPicture}
   */
  draw(states, { time, replicas, selected, select }) {
    const key = this.#key;
    const copies = key.copies.at(time, states);
    const shown = [...copies.values()].map(copy => copy.value);
    const names = Object.keys(states).sort(byName);
    const silent = names.filter(name => copies.get(name)?.isStale ?? true);
    const crdt = this.#crdtTypes.find(({ name }) => name === key.type);
    const primaries = shown.find(copy => copy.primaries)?.primaries;
    const isOnEveryNode = crdt && crdt.family !== 'operation';
    key.keepers = isOnEveryNode ? names : primaries ?? replicas;

    // A node accepts writes only from its own page or through the lab.
    const base = this.#baseOf(selected);
    const isOtherSite = base?.startsWith('http');
    const client = base === null || isOtherSite ? null : new KeyClient(base, key.type, key.name);
    const absence = selected === '' ? 'Waiting for the list of nodes …' : `${selected} is not running. Choose another node.`;
    const onchange = (/** @type {Event} */ event) => select(valueOf(event));
    const nodeChoice = h('select', { id: 'key-node', value: selected, onchange }, names.map(name => h('option', {}, name)));
    return {
      cards: drawCopies(copies, states, time, key.type),
      legend: h('p', { class: 'legend' }, h('span', {}, 'Each card shows that node’s own copy. Equal copies share a colour.')),
      caption: [
        drawAgreement(copies, key.type, key.keepers, states),
        drawLostWrites(key.copies, key.type, time),
        silent.length > 0 && h('p', { class: 'quiet' }, `No current report from ${silent.join(', ')}.`),
      ],
      panel: [
        this.#drawChooser(key),
        h('form', { id: 'key-actions', 'data-type': key.type },
          h('label', {}, h('b', {}, 'Through '), nodeChoice),
          key.form.drawControls({ node: selected, client, acts: crdt?.acts ?? [], copies: shown })),
        h('div', { id: 'key-results', tabindex: 0, role: 'log', 'aria-label': 'Results' },
          base === null && h('p', { class: 'unknown' }, absence),
          isOtherSite && h('p', {}, h('a', { href: `${base}/${location.hash}` }, `Open the dashboard of ${selected} to write through it`)),
          key.form.drawResults(time),
          crdt && h('p', { class: 'quiet' }, `${crdt.name} is ${crdt.description}.`)),
        drawWholeCopy(selected, copies.get(selected), time, key.type),
      ],
    };
  }

  /** @param {WatchedKey} key */
  #drawChooser(key) {
    const onchange = (/** @type {Event} */ event) => { location.hash = `#key/${valueOf(event)}`; };
    const oninput = (/** @type {Event} */ event) => { key.typedName = valueOf(event); };
    const show = (/** @type {Event} */ event) => {
      event.preventDefault();
      if (key.typedName !== key.name) location.hash = keyFragment(key.type, key.typedName);
      key.typedName = key.name;
    };
    return h('form', { onsubmit: show },
      h('label', {}, h('b', {}, 'Key '), h('select', { id: 'key-type', value: key.type, onchange },
        h('option', { value: 'register' }, 'Register'),
        h('option', { value: 'quorum' }, 'Quorum object'),
        this.#crdtTypes.map(({ name }) => h('option', { value: name }, `CRDT: ${name}`)))),
      // Leaving the field also shows its key, so that a write never goes to another key than the one in the field.
      h('input', { id: 'key-name', value: key.typedName, 'aria-label': 'Name of the key', autocomplete: 'off', oninput, onchange: show }),
      h('button', { type: 'submit' }, 'Show'));
  }

  /** The address of a node's routes, or null if it has none now. @param {string} node */
  #baseOf(node) {
    // No node is selected before the first overview. That overview also resets the timeline, which would drop an earlier write.
    if (node === '') return null;
    if (!this.#model.processes && node === this.#connection.node) return this.#connection.base;
    return baseOf(this.#model, node) || null;
  }

  /** A node knows a removed member only by its address, but the page may remember its name. @param {string[]} clock */
  #withNames(clock) {
    const nodes = [...this.#model.nodes.values()];
    const nameOf = (/** @type {string} */ address) => nodes.find(node => node.report?.address.endsWith(address))?.name ?? address;
    return clock.map(entry => entry.replace(/^.+:\d+(?=#)/, nameOf)).sort(byName);
  }

  /** @param {string} node @param {WatchedKey} key */
  async #ask(node, key) {
    const base = this.#baseOf(node);
    if (base === null) return;
    const copy = await load(`${base}/cluster/local-copy?${new URLSearchParams({ type: key.type, key: key.name })}`);
    const clock = this.#withNames(copy?.clock ?? []);
    if (copy?.node === node || copy?.error) key.copies.add(node, { values: [], ...copy, clock }, Date.now());
    if (copy && this.#crdtTypes.length === 0) this.#crdtTypes = (await load(`${base}/v1/crdts/types`))?.types ?? this.#crdtTypes;
  }
}

/**
 * A node's error text may name its local files, so a saved run gets a fixed sentence.
 * @param {Observations<Copy>} copies @returns {import('./save.js').SavedKey['copies']}
 */
function savedCopies(copies) {
  const error = 'The node could not read its copy.';
  return [...copies.spans].map(([node, spans]) =>
    [node, spans.map(span => (span.value.error ? { ...span, value: { ...span.value, error } } : span))]);
}

/** @param {Event} event */
const valueOf = event => /** @type {HTMLInputElement} */ (event.target).value;

/** Null if the node does not answer. Its last copy then turns stale. @param {string} url */
function load(url) {
  return request(url, { signal: AbortSignal.timeout(4000) })
    .then(reply => (reply.status < 500 ? reply.json() : null)).catch(() => null);
}
