import { request } from './access.js';
import { demoPrefix } from './demokeys.js';
import { byId, element, setText } from './dom.js';
import { oncePerPress } from './press.js';
import { describeAnswer, stores } from './storeoperations.js';
import { StaleReads } from './stalereads.js';
import { Strip } from './strip.js';

// Both stores under one hand: the same operation goes to a register and to an object of the quorum store, and what becomes of it stands side by side.

// A node answers 503 after 5 s without a majority, and the page must still be listening then.
const timeout = 20_000;

export class Stores {
  #model;
  #connection;
  #strips;
  #staleReads = new StaleReads();

  constructor(model, connection) {
    [this.#model, this.#connection] = [model, connection];
    this.#strips = Object.fromEntries(Object.keys(stores).map(name => [name, new Strip(byId(`strip-${name}`), byId(`count-${name}`), model)]));
    byId('work-do').onchange = () => this.#showFields();
    byId('work-submit').onclick = oncePerPress(() => Promise.all(Object.keys(stores).map(name => this.#do(name))));
    for (const id of ['work-prefix', 'demo-prefix']) setText(byId(id), demoPrefix);
    this.#showFields();
  }

  /** Operations that somebody else did, such as the clients of an experiment. */
  take(operations) {
    for (const operation of operations) this.#strips[operation.store]?.take(operation);
  }

  draw() {
    const select = byId('work-node');
    const names = [...this.#model.nodes.values()].filter(node => this.#way(node.name) !== null).map(node => node.name);
    if (names.join() !== [...select.options].map(option => option.value).join()) {
      const chosen = select.value;
      select.replaceChildren(...names.map(name => element('option', { value: name }, name)));
      if (names.includes(chosen)) select.value = chosen;
    }
    byId('work-submit').disabled = names.length === 0;
    for (const strip of Object.values(this.#strips)) strip.draw();
  }

  /** A page may change things at its own node only; the tour's host passes on what is for others. */
  #way(node) {
    return this.#model.processes ? `/stage/nodes/${node}/http` : node === this.#connection.node && !this.#connection.isElsewhere ? '' : null;
  }

  #showFields() {
    const what = byId('work-do').value;
    byId('work-value').parentElement.hidden = what === 'read' || what === 'increment';
    byId('work-expected').parentElement.hidden = what !== 'swap';
    // A hidden field is not required.
    for (const field of [byId('work-value'), byId('work-expected')]) field.disabled = field.parentElement.hidden;
  }

  #do(name) {
    const what = byId('work-do').value;
    const key = byId('work-key').value;
    return this.#run(name, what, key, ask => stores[name][what](ask, key, byId('work-value').value, byId('work-expected').value));
  }

  async #run(name, what, key, operation) {
    const node = byId('work-node').value;
    const answer = byId(`answer-${name}`);
    const began = performance.now();
    const typed = byId('work-value').value;
    delete answer.dataset.outcome;
    setText(answer, `Sending to ${node} …`);
    const ask = (method, path, body, headers) => this.#ask(this.#way(node), method, path, body, headers);
    const result = await operation(ask);
    const { outcome, retry } = result;
    const took = `${Math.round(performance.now() - began)} ms`;
    answer.dataset.outcome = outcome;
    const missed = this.#staleReads.take(`${name}/${key}`, what, typed, result);
    const staleness = missed ? '. That is stale: a later write has been acknowledged' : '';
    setText(answer, `${describeAnswer(node, what, result)}${staleness} (${took})`);
    const onclick = oncePerPress(() => this.#run(name, what, key, retry));
    if (retry) answer.append(' ', element('button', { type: 'button', onclick }, 'Retry safely'));
    this.#strips[name].take({ node, kind: what === 'read' ? 'read' : 'write', outcome, missed, at: Date.now() });
  }

  async #ask(way, method, path, body, headers = {}) {
    try {
      const reply = await request(`${way}/v1/${path}`, {
        method,
        body,
        signal: AbortSignal.timeout(timeout),
        headers: path.endsWith('/cas') ? { 'Content-Type': 'application/json' } : headers,
      });
      const text = await reply.text();
      if (reply.status === 404 && method === 'GET') return { outcome: 'ok', isMissing: true };
      if (reply.ok) return { outcome: 'ok', text: path.endsWith('/increment') ? /"value":\s*"?(-?\d+)/.exec(text)[1] : text };
      const said = parsed(text);
      const hasFailed = said.outcome === 'failed';
      const mayBeDone = reply.status >= 500 && !hasFailed && method !== 'GET';
      return { outcome: mayBeDone ? 'unknown' : 'refused', hasFailed, text: said.error ?? `status ${reply.status}` };
    } catch {
      return { outcome: 'unknown', text: '' };
    }
  }
}

function parsed(text) {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    return {};
  }
}
