import { byName } from './model.js';
import { drawBadge, cardHeight, cardWidth } from './moment.js';
import { h } from './render.js';
import { clockOf } from './rewind.js';

// The parts that the layers of the drawing share.

/** @typedef {import('./render.js').Child} Child */
/** @typedef {{ cards: import('./ring.js').Card[], legend: Child, caption: Child[], panel: Child[] }} LayerPicture */

const mostAsked = 12;

/** The links that switch the layer. The URL fragment names it, and each link remembers its layer's last fragment. */
export class LayerTabs {
  #titles;
  /** @type {Record<string, string>} */
  #fragments = {};

  /** @param {Record<string, string>} titles by the first part of the fragment. `cluster` is the Shards layer. */
  constructor(titles) { this.#titles = titles; }

  get current() {
    const name = location.hash.slice(1).split('/')[0];
    return Object.hasOwn(this.#titles, name) ? name : 'cluster';
  }

  draw() {
    const { current } = this;
    if (location.hash.startsWith(`#${current}`)) this.#fragments[current] = location.hash;
    const links = Object.entries(this.#titles).map(([name, title]) =>
      h('a', { href: this.#fragments[name] ?? `#${name}`, 'aria-current': name === current && 'true' }, title));
    return h('div', { class: 'tabs', role: 'group', 'aria-label': 'Layer of the drawing' }, links);
  }
}

/** In a large cluster, a layer asks only some nodes. @param {string[]} nodes @param {string[]} preferred */
export function nodesToAsk(nodes, preferred) {
  const names = new Set([...preferred.filter(name => nodes.includes(name)), ...nodes.toSorted(byName)]);
  return [...names].slice(0, mostAsked);
}

/** A centred line in a card. It shrinks a little, and is then cut. @param {string} text @param {number} y @param {number} size */
export function drawLine(text, y, size, look = '') {
  const charactersPerEm = look === 'version' ? 2.1 : 1.8;
  const room = charactersPerEm * (cardWidth - 20);
  const fontSize = Math.max(14, Math.min(size, room / text.length));
  return h('text', { class: look, x: cardWidth / 2, y, 'font-size': fontSize }, shorten(text, Math.round(room / fontSize)));
}

/** @param {string} text @param {number} length */
export function shorten(text, length) {
  const characters = [...text];
  return characters.length > length ? `${characters.slice(0, length - 1).join('')}…` : text;
}

/** @param {{ until: number }} observation @param {number} time */
export const describeStale = ({ until }, time) => `stale since ${clockOf(Math.min(until, time))}`;

/** A note on the lower edge of a card. @param {string} text */
export const drawNote = text => drawBadge('note', text, cardHeight + 4);

/** Scrolls a list to its newest entry that is not in the future, whenever that entry changes. @param {HTMLElement} list */
export function showNewest(list) {
  const newest = /** @type {HTMLElement | undefined} */ ([...list.querySelectorAll('li:not([data-future])')].at(-1));
  const position = `${newest?.offsetTop} ${newest?.textContent} ${list.clientHeight}`;
  if (!newest || position === list.dataset.scrolledTo) return;
  list.dataset.scrolledTo = position;
  list.scrollTop = Math.min(newest.offsetTop, Math.max(list.scrollTop, newest.offsetTop + newest.offsetHeight - list.clientHeight));
}
