import { isRepeatedClick } from './press.js';
import { h } from './render.js';

// The parts that guide a user through a view: a caption that names the next button, and the row of buttons.

/** @typedef {import('./render.js').Child} Child */
/** @typedef {{ fact: string, next?: string }} Advice `next` is the label of the button to press. */
/** @typedef {{ id: string, label: string, isEnabled: boolean, isBusy?: boolean, number?: number, press: () => void }} GuideButton */

/** @param {Advice} advice @returns {Child[]} */
export const drawCaption = ({ fact, next }) => [fact, next ? '; now press ' : '', next && h('b', {}, next), '.'];

/**
 * It is never `disabled`, which would drop the keyboard focus between two presses. The second half of a double click does nothing.
 * @param {GuideButton} button @param {string} [next]
 */
export function drawGuideButton({ id, label, isEnabled, isBusy = false, number, press }, next) {
  return h('button', {
    id, type: 'button', class: (isBusy || label === next) && 'next', 'aria-disabled': String(!isEnabled), 'aria-busy': isBusy && 'true',
    onclick: (/** @type {MouseEvent} */ event) => isEnabled && !isRepeatedClick(event) && press(),
  }, number !== undefined && h('i', { 'aria-hidden': 'true' }, String(number)), label);
}

/** @typedef {{ id: string, label: string, isEnabled: boolean, run: () => Promise<unknown> }} Action */

/** Runs the actions of a view, one at a time. */
export class Presses {
  #running = '';
  #redraw;

  /** @param {() => void} redraw */
  constructor(redraw) { this.#redraw = redraw; }

  get isBusy() { return this.#running !== ''; }

  /** @param {Action} action @param {string} [next] */
  draw({ id, label, isEnabled, run }, next) {
    const press = () => this.#run(id, run);
    return drawGuideButton({ id, label, isEnabled: isEnabled && !this.isBusy, isBusy: id === this.#running, press }, next);
  }

  /** @param {string} id @param {Action['run']} run */
  async #run(id, run) {
    this.#running = id;
    this.#redraw();
    try {
      await run();
    } finally {
      this.#running = '';
      this.#redraw();
    }
  }
}
