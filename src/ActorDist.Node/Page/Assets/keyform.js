import { resultOf } from './keyclient.js';
import { shorten } from './layers.js';
import { isRepeatedClick } from './press.js';
import { h } from './render.js';

// The controls that read and write the Key layer's key through the selected node, and their results.

/** @typedef {import('./render.js').Child} Child */
/** @typedef {import('./keyclient.js').KeyClient} KeyClient */
/** @typedef {{ node: string, client: KeyClient | null, acts: string[], copies: import('./keycards.js').Copy[] }} Target */
/** @typedef {(write?: import('./steps.js').Step) => void} OnAction A write's step is updated when its outcome is known. */

const keptResults = 20;
/** The arguments of each CRDT operation. @type {Record<string, string[]>} */
const argumentsOf = {
  add: ['element'], remove: ['element'], set: ['value'], inc: ['by'], dec: ['by'], edge: ['from', 'to'], transfer: ['to', 'by'],
  edit: ['index', 'delete', 'insert'],
};
const numbers = ['by', 'index', 'delete'];
/** The node has a harmless default for these. */
const optional = [...numbers, 'insert'];
/** @type {Record<string, string>} */
const headlines = { refused: 'refused – ', unknown: 'outcome unknown – ' };
/** @type {Record<string, string>} */
const hints = {
  register: 'A read or write needs a majority of the replicas.',
  quorum: 'Write first reads from r replicas, then replaces that value on w. A node that is alone needs r = 1 and w = 1, '
    + 'and a sloppy quorum if it is not a primary.',
};

export class KeyForm {
  /** @type {Record<string, string>} */
  #fields = {};
  /** Newest first. @type {{ at: number, title: string, outcome: string, text: string }[]} */
  #results = [];
  /** The nodes that have not answered the last press yet. @type {Set<string>} */
  #busyNodes = new Set();
  #type;
  #name;
  #onAction;

  /** @param {string} type @param {string} name @param {OnAction} onAction */
  constructor(type, name, onAction) {
    this.#type = type;
    this.#name = name;
    this.#onAction = onAction;
  }

  /** @param {Target} target @returns {Child[]} */
  drawControls(target) {
    if (this.#type === 'register') return this.#registerControls(target);
    if (this.#type === 'quorum') return this.#quorumControls(target);
    return this.#crdtControls(target);
  }

  /** The latest result. The timeline has the earlier writes. @param {number} time */
  drawResults(time) {
    const lines = this.#results.filter(({ at }) => at <= time).slice(0, 1).map(({ title, outcome, text }) =>
      h('p', { 'data-outcome': outcome }, h('b', {}, `${title}: `), headlines[outcome], shorten(text, 400)));
    return [...lines, h('p', { class: 'quiet' }, hints[this.#type] ?? 'A node with a copy accepts updates, even if it is cut off.')];
  }

  /** @param {Target} target */
  #registerControls(target) {
    const value = () => this.#fields.value ?? '';
    return [
      this.#input('value'),
      this.#button(target, 'Write', () => `write “${value()}”`, client => client.writeRegister(value()), true),
      this.#button(target, 'Read', () => 'read', client => client.readRegister()),
    ];
  }

  /** @param {Target} target */
  #quorumControls(target) {
    const fields = this.#fields;
    const primaries = target.copies.find(copy => copy.primaries)?.primaries;
    if (!primaries) return [];
    const sizes = primaries.map((_, i) => String(i + 1));
    fields.r ??= sizes[Math.floor(sizes.length / 2)];
    fields.w ??= fields.r;
    fields.quorum ??= 'strict';
    fields.value ??= '';
    const quorums = () => ({ r: fields.r, w: fields.w, sloppy: fields.quorum === 'sloppy' });
    const shownDots = target.copies.flatMap(copy => copy.values.map(({ dot }) => dot));
    const describe = () => `write “${fields.value}”, r=${fields.r}, w=${fields.w}`;
    const hasSiblings = target.copies.some(copy => copy.values.length > 1);
    return [
      this.#choice('r', 'r', sizes),
      this.#choice('w', 'w', sizes),
      this.#choice('quorum', 'Quorum', ['strict', 'sloppy']),
      this.#input('value'),
      this.#button(target, 'Write', describe, client => client.writeObject(fields.value, quorums(), []), !hasSiblings),
      this.#button(target, 'Read', () => `read, r=${fields.r}`, client => client.readObject(quorums())),
      hasSiblings && this.#button(target, 'Resolve', describe, client => client.writeObject(fields.value, quorums(), shownDots), true),
    ];
  }

  /** @param {Target} target */
  #crdtControls(target) {
    if (target.acts.length === 0) return [];
    this.#fields.act ??= target.acts[0];
    const describe = () => Object.values(this.#crdtChange()).join(' ');
    return [
      this.#choice('act', 'Operation', target.acts),
      ...this.#crdtArguments().map(name => this.#input(name)),
      this.#button(target, 'Write', describe, client => client.changeCrdt(this.#crdtChange()), true),
    ];
  }

  #crdtArguments() {
    const own = argumentsOf[this.#fields.act] ?? [];
    return this.#type.endsWith('map') ? ['path', ...own] : own;
  }

  /** In a map, `remove` without an element removes the whole entry. */
  get #isMapRemoval() { return this.#type.endsWith('map') && this.#fields.act === 'remove'; }

  /** Asks the user for what the write lacks. @param {HTMLFormElement | null} form */
  #isComplete(form) {
    if (!form?.reportValidity()) return false;
    return !this.#isMapRemoval || Boolean(this.#fields.element) || confirm(`Remove everything under “${this.#fields.path}”?`);
  }

  #crdtChange() {
    const fields = this.#fields;
    const given = ['act', ...this.#crdtArguments()].filter(name => fields[name]);
    return Object.fromEntries(given.map(name => [name, numbers.includes(name) ? Number(fields[name]) : fields[name]]));
  }

  /** @param {string} name */
  #bind(name) {
    const oninput = (/** @type {Event} */ event) => { this.#fields[name] = /** @type {HTMLInputElement} */ (event.target).value; };
    return { id: `key-${name}`, value: this.#fields[name] ?? '', oninput };
  }

  /** @param {string} name */
  #input(name) {
    const pattern = numbers.includes(name) && '-?[0-9]{1,15}';
    const title = pattern && 'A whole number';
    const required = !optional.includes(name) && !(name === 'element' && this.#isMapRemoval);
    return h('input', { ...this.#bind(name), pattern, title, required, placeholder: name, 'aria-label': name, autocomplete: 'off' });
  }

  /** @param {string} name @param {string} label @param {string[]} options */
  #choice(name, label, options) {
    return h('label', {}, `${label} `, h('select', this.#bind(name), options.map(option => h('option', {}, option))));
  }

  /**
   * @param {Target} target @param {string} label @param {() => string} describe @param {(client: KeyClient) => Promise<string>} run
   * @param {boolean} isDefault whether Enter presses it
   */
  #button({ node, client }, label, describe, run, isDefault = false) {
    const onclick = async (/** @type {MouseEvent} */ event) => {
      event.preventDefault();
      if (!client || isRepeatedClick(event) || this.#busyNodes.has(node)) return;
      if (label !== 'Read' && !this.#isComplete(/** @type {HTMLButtonElement} */ (event.target).form)) return;
      this.#busyNodes.add(node);
      const entry = { at: Date.now(), title: `${node}, ${shorten(describe(), 60)}`, outcome: 'pending', text: 'waiting …' };
      this.#results = [entry, ...this.#results].slice(0, keptResults);
      const subject = `${shorten(this.#name, 40)} via ${entry.title}`;
      const step = { at: entry.at, kind: 'write', node, text: subject, isFault: false, outcome: entry.outcome };
      this.#onAction(label === 'Read' ? undefined : step);
      Object.assign(entry, await resultOf(run(client)).finally(() => this.#busyNodes.delete(node)));
      // An error's text may name local files, which a saved run must not contain.
      const result = entry.outcome === 'done' ? shorten(entry.text.split(', without')[0], 100) : entry.outcome;
      Object.assign(step, { outcome: entry.outcome, text: `${subject}: ${result}` });
    };
    const state = { disabled: !client, 'aria-disabled': this.#busyNodes.has(node) && 'true' };
    return h('button', { id: `key-${label.toLowerCase()}`, type: isDefault ? 'submit' : 'button', ...state, onclick }, label);
  }
}
