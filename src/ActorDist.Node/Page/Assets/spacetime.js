import { find, h, render } from './render.js';
import { drawSequence } from './sequence.js';

/** @typedef {{ id: string, node: string, lamport: number, kind: string, subject: string, cause?: string }} ClusterEvent */

const maxEvents = 60;

/** The sampled events of one request, key or shard in Lamport order, with an arrow from each cause to its effect on another node. */
export class SpaceTime {
  #model;
  #key = '';

  /** @param {{ events: ClusterEvent[] }} model */
  constructor(model) { this.#model = model; }

  /** @param {string} key */
  show(key) {
    this.#key = key;
    find('#spacetime-section').hidden = false;
    this.draw();
  }

  draw() {
    const key = this.#key;
    if (!key) return;
    const events = this.#model.events.filter(event => event.subject === key || event.subject.endsWith(`/${key}`)).slice(-maxEvents);
    const rows = events.flatMap(({ node, lamport, kind, cause }) => [
      { from: node, text: `${kind} @${lamport}`, sent: lamport },
      ...events.filter(other => other.id === cause && other.node !== node)
        .map(other => ({ from: other.node, to: node, text: '', sent: other.lamport + 0.1, received: lamport - 0.1 })),
    ]);
    render(find('#spacetime'), events.length > 0 ? [h('p', {}, key), drawSequence(rows, 800)]
      : [h('p', { class: 'quiet' }, `No recent event mentions ${key}.`)]);
  }
}
