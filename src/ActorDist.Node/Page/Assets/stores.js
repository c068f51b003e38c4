import { request } from './access.js';
import { byId, element, setText } from './dom.js';
import { newKeyHeader } from './retries.js';
import { Strip } from './strip.js';

// Both stores under one hand: the same operation goes to a register and to an object of the quorum store, and what becomes of it stands side by side.

const timeout = 5000;
const one = 'sloppy=on&timeout=1s';

/** What each store makes of an operation. A request that gives no answer leaves it open whether it was done. */
const stores = {
  registers: {
    read: (ask, key) => ask('GET', `registers/${key}`),
    write: (ask, key, value) => ask('PUT', `registers/${key}`, value),
    increment: (ask, key) => increment(ask, key, newKeyHeader()),
    swap: (ask, key, value, expected) => ask('POST', `registers/${key}/cas`, JSON.stringify({ expected, value })),
  },
  // The store compares nothing and adds nothing: its clients read, decide and write, as clients of such stores do.
  quorum: {
    read: (ask, key) => ask('GET', `quorum/lww/${key}?r=1&${one}`),
    write: (ask, key, value) => ask('PUT', `quorum/lww/${key}?w=1&${one}`, value),
    increment: async (ask, key) => {
      const read = await stores.quorum.read(ask, key);
      if (read.outcome !== 'ok') return read;
      const value = String(Number(read.text || 0) + 1);
      const written = await stores.quorum.write(ask, key, value);
      return written.outcome === 'ok' ? { ...written, text: value } : written;
    },
    swap: async (ask, key, value, expected) => {
      const read = await stores.quorum.read(ask, key);
      if (read.outcome !== 'ok') return read;
      return (read.text ?? '') === expected ? await stores.quorum.write(ask, key, value) : { outcome: 'refused', text: `it is ${read.text || 'empty'}` };
    },
  },
};

/** An unknown outcome comes with a retry that has the same key. A retry that fails says nothing about the earlier attempt. */
async function increment(ask, key, header, isRetry = false) {
  const result = await ask('POST', `registers/${key}/increment`, undefined, header);
  const isUnknown = result.outcome === 'unknown' || (isRetry && result.hasFailed);
  return isUnknown ? { outcome: 'unknown', retry: other => increment(other, key, header, true) } : result;
}

export class Stores {
  #model;
  #connection;
  #strips;

  constructor(model, connection) {
    [this.#model, this.#connection] = [model, connection];
    this.#strips = Object.fromEntries(Object.keys(stores).map(name => [name, new Strip(byId(`strip-${name}`), byId(`count-${name}`), model)]));
    byId('work-do').onchange = () => this.#showFields();
    byId('work-form').onsubmit = submit => {
      submit.preventDefault();
      for (const name of Object.keys(stores)) this.#do(name);
    };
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
  }

  #do(name) {
    const what = byId('work-do').value;
    const key = encodeURIComponent(byId('work-key').value);
    return this.#run(name, what, ask => stores[name][what](ask, key, byId('work-value').value, byId('work-expected').value));
  }

  async #run(name, what, operation) {
    const node = byId('work-node').value;
    const answer = byId(`answer-${name}`);
    const began = performance.now();
    setText(answer, `Sending to ${node} …`);
    const ask = (method, path, body, headers) => this.#ask(this.#way(node), method, path, body, headers);
    const { outcome, text, retry } = await operation(ask);
    const took = `${Math.round(performance.now() - began)} ms`;
    answer.dataset.outcome = outcome;
    setText(answer, { ok: `${node}: ${text || 'done'}`, refused: `${node} rejected it: ${text}`, unknown: `${node} did not reply. The outcome is unknown` }[outcome] + ` (${took})`);
    if (retry) answer.append(' ', element('button', { type: 'button', onclick: () => this.#run(name, what, retry) }, 'Retry safely'));
    this.#strips[name].take({ node, kind: what === 'read' ? 'read' : 'write', outcome, at: Date.now() });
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
      if (reply.status === 404 && method === 'GET') return { outcome: 'ok', text: '' };
      if (reply.ok) return { outcome: 'ok', text: path.endsWith('/increment') ? String(JSON.parse(text).value) : text };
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
