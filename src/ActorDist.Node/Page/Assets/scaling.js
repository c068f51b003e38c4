import { request } from './access.js';
import { drawGuideButton } from './guide.js';
import { find, h, render } from './render.js';
import { buttonsOf, errorOf, seenOf } from './storybuttons.js';

// Draws the four buttons of "remove two servers", and sends their presses. The lab runs them, and keeps their state.

/** @typedef {import('./run.js').Run} Run */

export class ScalingButtons {
  #killsEarly = false;
  /** This tab's press, until the lab's history has it. @type {{ name: string, after: import('./run.js').Press | null } | undefined} */
  #sent;
  /** Why the lab did not run this tab's press. */
  #refusal = { error: '', endedAt: 0 };
  #run;
  #onAction;

  /** @param {Run} run @param {() => void} onAction */
  constructor(run, onAction) {
    this.#run = run;
    this.#onAction = onAction;
  }

  get isSending() { return this.#sent !== undefined && this.#sent.after?.number === this.#run.press?.number; }

  /** @param {boolean} isLive @param {string} [next] the label of the button to try next */
  draw(isLive, next) {
    const run = this.#run;
    find('#scaling').hidden = !run.isLab;
    if (!run.isLab) return;
    if (!this.isSending) this.#sent = undefined;
    const seen = seenOf(run);
    const buttons = buttonsOf(run, isLive).map(({ name, label, isEnabled, isRunning }, i) => drawGuideButton({
      id: `story-${name}`, label, number: i + 1, isEnabled: isEnabled && !this.isSending, isBusy: isRunning || name === this.#sent?.name,
      press: () => this.#press(name, seen),
    }, next));
    const onchange = (/** @type {Event} */ event) => { this.#killsEarly = /** @type {HTMLInputElement} */ (event.target).checked; };
    const title = 'Remove two then slows the owner’s links, and kills it after the group has changed but before it answers';
    render(find('#scaling'), [
      ...buttons,
      h('label', { title }, h('input', { id: 'story-early', type: 'checkbox', onchange }), ' Kill before the answer'),
      h('p', { id: 'story-error', class: 'violated', role: 'alert' }, errorOf(run, this.#refusal) || errorOf(run, run.press)),
    ]);
  }

  /** @param {string} name @param {Record<string, string>} seen */
  async #press(name, seen) {
    this.#sent = { name, after: this.#run.press };
    this.#refusal = { error: '', endedAt: 0 };
    this.#onAction();
    const route = name === 'remove' && this.#killsEarly ? 'remove-and-kill' : name;
    const { error } = await request(`/lab/story/${route}?${new URLSearchParams(seen)}`, { method: 'POST' }).then(reply => reply.json())
      .catch(() => ({ error: 'The lab did not reply, so the outcome is unknown.' }));
    if (!error) return;
    this.#sent = undefined;
    this.#refusal = { error, endedAt: this.#run.now };
  }
}
