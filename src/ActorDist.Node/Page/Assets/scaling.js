import { request } from './access.js';
import { isRepeatedClick } from './press.js';
import { find, h, render } from './render.js';

// The four buttons of "remove two servers". The lab sends the requests, and the page learns their outcomes from the nodes' events.

const errorShownMs = 20_000;
/** The labels, by the name of the button in the lab's route. */
const labels = { remove: 'Remove two', kill: 'Kill its owner', retry: 'Retry', 'new-id': 'Retry with a new ID' };

export class ScalingButtons {
  #pressed = '';
  #killsEarly = false;
  #error = '';
  #errorAt = 0;
  #onAction;

  /** @param {() => void} onAction */
  constructor(onAction) { this.#onAction = onAction; }

  get isBusy() { return this.#pressed !== ''; }

  /** @param {import('./run.js').Run} run @param {string} [next] the label of the button to try next */
  draw({ isLab, attempts }, next) {
    find('#scaling').hidden = !isLab;
    if (!isLab) return;
    const buttons = Object.entries(labels).map(([name, label], i) => {
      const isPossible = !this.isBusy && (name === 'remove' || attempts.length > 0);
      const isNext = this.isBusy ? name === this.#pressed : label === next;
      // Not `disabled`, which would drop the keyboard focus between two presses.
      return h('button', {
        id: `story-${name}`, type: 'button', class: isNext && 'next', 'aria-disabled': String(!isPossible),
        'aria-busy': name === this.#pressed && 'true',
        onclick: (/** @type {MouseEvent} */ event) => isPossible && !this.isBusy && !isRepeatedClick(event) && this.#press(name),
      }, h('i', { 'aria-hidden': 'true' }, String(i + 1)), label);
    });
    const onchange = (/** @type {Event} */ event) => { this.#killsEarly = /** @type {HTMLInputElement} */ (event.target).checked; };
    const title = 'Remove two then slows the owner’s links, and kills it after the group has changed but before it answers';
    render(find('#scaling'), [
      ...buttons,
      h('label', { title }, h('input', { id: 'story-early', type: 'checkbox', onchange }), ' Kill before the answer'),
      h('p', { id: 'story-error', class: 'violated', role: 'alert' }, Date.now() - this.#errorAt < errorShownMs && this.#error),
    ]);
  }

  /** @param {string} name */
  async #press(name) {
    this.#pressed = name;
    this.#error = '';
    this.#onAction();
    const route = name === 'remove' && this.#killsEarly ? 'remove-and-kill' : name;
    const { error = '' } = await request(`/lab/story/${route}`, { method: 'POST' }).then(reply => reply.json())
      .catch(() => ({ error: 'The lab did not reply, so the outcome is unknown.' }));
    this.#error = error;
    this.#errorAt = Date.now();
    this.#pressed = '';
  }
}
