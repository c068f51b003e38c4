import { byName } from './model.js';
import { h } from './render.js';

// The part of the Actors layer that lists a shard's entities and finds an ID. It asks the nodes only on a click, and starts no entity.

/** @typedef {{ entities: { region: string, shard: string, id: string, mailbox: number }[], total: number }} EntityList */
/** @typedef {import('./render.js').Child} Child */

const mostShards = 200;

export class EntityFinder {
  #ask;
  #onChange;
  #id = '';
  #shard = '';
  #latest = 0;
  /** @type {Child[]} */
  #result = [];

  /** @param {(node: string, path: string) => Promise<EntityList | undefined>} ask @param {(node?: string) => void} onChange */
  constructor(ask, onChange) {
    this.#ask = ask;
    this.#onChange = onChange;
  }

  /** @param {string} node @param {import('./actorgraph.js').ShardRow[]} shards those of that node @param {string[]} nodes all nodes */
  draw(node, shards, nodes) {
    const sorted = shards.toSorted((a, b) => byName(a.region, b.region) || byName(a.shard, b.shard));
    const shown = sorted.slice(0, mostShards);
    const regions = [...new Set(shown.map(shard => shard.region))];
    const onsubmit = (/** @type {Event} */ event) => {
      event.preventDefault();
      this.#find(nodes);
    };
    const oninput = (/** @type {Event} */ event) => { this.#id = /** @type {HTMLInputElement} */ (event.target).value; };
    return h('div', { id: 'entities' },
      h('h2', {}, 'Entities'),
      h('form', { onsubmit },
        h('input', { id: 'entity-id', value: this.#id, oninput, required: 'required', placeholder: 'ID', 'aria-label': 'Entity ID' }),
        h('button', { type: 'submit' }, 'Find its node')),
      h('div', {}, regions.map(region => h('p', { class: 'shards' }, `Shards of ${region} on ${node}: `,
        shown.filter(shard => shard.region === region).map(shard => this.#drawShard(node, shard))))),
      h('p', { class: 'quiet' }, shards.length > mostShards && `${shards.length - mostShards} more shards are not shown.`),
      h('div', { id: 'entity-result', role: 'status' }, this.#result));
  }

  /** @param {string} node @param {import('./actorgraph.js').ShardRow} row */
  #drawShard(node, { region, shard, entities }) {
    const key = JSON.stringify([node, region, shard]);
    const onclick = () => this.#show(key, async () => {
      const list = await this.#ask(node, `?${new URLSearchParams({ region, shard })}`);
      if (!list) return { parts: [`${node} did not answer.`] };
      const cut = list.total > list.entities.length ? ` The first ${list.entities.length}:` : '';
      const items = list.entities.map(({ id, mailbox }) => h('li', {}, mailbox > 0 ? `${id} (${mailbox} in its mailbox)` : id));
      return { parts: [h('p', {}, `Entities in shard ${shard} of ${region}: ${list.total}.${cut}`), h('ul', {}, items)] };
    });
    return h('button', { type: 'button', 'aria-pressed': String(key === this.#shard), title: `Entities: ${entities}`, onclick }, shard);
  }

  /** @param {string[]} nodes */
  #find(nodes) {
    const id = this.#id;
    this.#show('', async () => {
      const lists = await Promise.all(nodes.map(node => this.#ask(node, `?${new URLSearchParams({ id })}`)));
      const found = nodes.flatMap((node, index) => (lists[index]?.entities ?? []).map(entity => ({ node, ...entity })));
      const silent = nodes.filter((_, index) => !lists[index]);
      const sentences = [
        ...found.map(({ node, region, shard }) => `${id} runs on ${node}, in shard ${shard} of ${region}.`),
        found.length === 0 && `No running entity with the ID ${id} was found.`,
        silent.length > 0 && `No answer from ${silent.join(', ')}.`,
      ];
      return { parts: [h('p', {}, sentences.filter(Boolean).join(' '))], node: found[0]?.node };
    });
  }

  /** @param {string} shard @param {() => Promise<{ parts: Child[], node?: string }>} read */
  async #show(shard, read) {
    const number = ++this.#latest;
    this.#shard = shard;
    const { parts, node } = await read();
    if (number !== this.#latest) return;
    this.#result = parts;
    this.#onChange(node);
  }
}
