import { find } from './render.js';
import { Strip } from './strip.js';

/** The operations of the tour's own clients on both stores, below the lesson on those stores. */
export class BackgroundClients {
  /** @type {Record<string, Strip>} */
  #strips;
  #hasOperations = false;

  /** @param {import('./model.js').Model} model */
  constructor(model) {
    const stripOf = (/** @type {string} */ store) => new Strip(find(`#strip-${store}`), find(`#count-${store}`), model);
    this.#strips = { registers: stripOf('registers'), quorum: stripOf('quorum') };
  }

  /** @param {{ store: string }[]} operations */
  take(operations) {
    for (const operation of operations) this.#strips[operation.store]?.take(operation);
    this.#hasOperations ||= operations.length > 0;
  }

  draw() {
    const section = find('#background');
    section.hidden = !this.#hasOperations || find('#lesson').dataset.lesson !== 'stores';
    if (section.checkVisibility()) for (const strip of Object.values(this.#strips)) strip.draw();
  }
}
