import { demoPrefix } from './demokeys.js';
import { readCopy } from './lessonparts.js';
import { h } from './render.js';
import { narrateText } from './textcaption.js';

// The lesson on CRDTs: two editors of one text, each on its own node.

/** @import { Bench, Lesson, Sides } from './lessonparts.js' */

const name = `${demoPrefix}text`;

/** @implements {Lesson} */
export class TextLesson {
  title = 'Shared text';
  legend = 'Each card shows that node’s own copy. Equal copies share a colour.';
  usesPartition = true;
  #hasDiverged = false;
  #wasCut = false;
  /** The text that the latest merge gave. @type {string | undefined} */
  #merged;
  #bench;

  /** @param {Bench} bench */
  constructor(bench) { this.#bench = bench; }

  actions() { return []; }

  /** @param {Sides} sides @param {Map<string, string[]>} copies */
  narrate(sides, copies) {
    const texts = [...copies.values()].map(([text]) => text);
    const isCut = sides.cutOff.length > 0;
    if (isCut && !this.#wasCut) this.#hasDiverged = false;
    if (isCut && new Set(texts).size > 1) this.#hasDiverged = true;
    this.#wasCut = isCut;

    // An edit after the merge ends the story of that partition.
    if (isCut) this.#merged = undefined;
    else if (this.#hasDiverged && new Set(texts).size === 1) this.#merged ??= texts[0];
    if (this.#merged !== undefined && texts.some(text => text !== this.#merged)) this.#hasDiverged = false;
    return narrateText(texts, this.#hasDiverged, sides);
  }

  /** @param {Sides} sides */
  clients({ near, farWriter }) { return [{ name: 'Ada', text: 'edits', node: near }, { name: 'Bob', text: 'edits', node: farWriter }]; }

  /** @param {string} node */
  async readCard(node) {
    const text = await readCopy(this.#bench.baseOf(node), 'text', name);
    return text === undefined ? undefined : [text];
  }

  /** @param {Sides} sides */
  drawPanel(sides) {
    const editors = this.clients(sides).map(({ name: writer, node }) => {
      const query = new URLSearchParams({ name, ...this.#bench.baseOf(node).startsWith('/') && { through: node } });
      const editor = h('iframe', { title: `${writer}’s editor`, src: `document?${query}` });
      return h('div', {}, h('h3', {}, `${writer}, through ${node}`), editor);
    });
    return [
      h('div', { id: 'editors', class: 'tiles' }, editors),
      h('p', {}, h('a', { href: 'document' }, 'Open a shared document of your own')),
    ];
  }
}
