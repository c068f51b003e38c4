import { Player } from './player.js';
import { Recording } from './recording.js';
import { find, h, render } from './render.js';

/**
 * @typedef {{ name: string, title: string, claim: string, watch: string, button: string, source: string,
 *   commands?: { command: string, effect: string }[] }} Step One with `commands` lists them instead of playing a run.
 */
/**
 * @typedef {{ id: string, step: string, seconds: number, prompt?: string, verdict?: 'held' | 'violated' | 'unknown', result?: string,
 *   report?: string, playback: import('./recording.js').Playback }} Take one run of a step
 */
/** @typedef {{ start(step: string): Promise<void>, proceed(): Promise<void>, stop(): Promise<void> }} Stage */

const verdictWords = { held: 'Confirmed.', violated: 'Violated.', unknown: 'Inconclusive.' };

/** The tour, one step per screen at `#tour/NAME`. With a stage it runs the steps. Without one it plays their recordings. */
export class Slides {
  #root;
  #steps;
  #takes;
  #stage;
  #player;
  #index = -1;
  #isBusy = false;
  #problem = '';
  /** A result appears once its recording has been played to the end, and then stays. @type {Set<string>} */
  #watched = new Set();

  /** @param {HTMLElement} root @param {Step[]} steps @param {Record<string, Take>} takes @param {Stage} [stage] */
  constructor(root, steps, takes, stage) {
    this.#root = root;
    this.#steps = steps;
    this.#takes = takes;
    this.#stage = stage;
    render(root, [
      h('div', { class: 'slide-head' }), h('div', { id: 'player' }), h('dl', { id: 'tour-commands' }), h('div', { class: 'slide-foot' }),
    ]);
    this.#player = new Player(find('#player', root));
    this.#player.waitsForReader = !stage;
    this.#player.onEnd = () => {
      if (this.take?.verdict) this.#watched.add(this.take.id);
      this.#draw();
    };
    addEventListener('hashchange', () => this.#route());
    // The keys of a presenter's remote control.
    document.addEventListener('keydown', event => {
      if (!root.offsetParent || (event.key !== 'PageDown' && event.key !== 'PageUp')) return;
      event.preventDefault();
      // A list that has the focus would keep showing the old step.
      find('#tour-steps', root).blur();
      this.#go(this.#index + (event.key === 'PageDown' ? 1 : -1));
    });
    this.#route();
  }

  get step() { return this.#steps[this.#index]; }

  /** @returns {Take | undefined} */
  get take() { return this.#takes[this.step.name]; }

  /** Shows a step and plays its recording. @param {string} [name] */
  play(name) {
    this.#go(this.#steps.findIndex(step => step.name === name));
    this.#player.play();
  }

  /** Takes the newest state of a run. @param {Take} take */
  update(take) {
    const isNew = this.#takes[take.step]?.id !== take.id;
    this.#takes[take.step] = take;
    if (take !== this.take) return;
    if (!isNew) {
      this.#player.extend(this.#recording(), !take.verdict);
    } else {
      this.#player.open(this.#recording(), !take.verdict);
      if (this.#isBusy) this.#player.play(); else this.#player.toEnd();
    }
    this.#draw();
  }

  /** Draws the nodes on a step that has not run yet. @param {Record<string, string>} processes */
  preview(processes) {
    if (this.take) return;
    const marks = Object.entries(processes)
      .map(([subject, state]) => ({ at: 0, kind: 'process', subject, target: '', text: { running: 'up', ended: 'dead' }[state] ?? state }));
    this.#player.extend(new Recording({ nodes: [], marks, events: [], faults: [], violations: [] }), false);
  }

  /** @param {string} problem empty if there is none */
  report(problem) {
    this.#problem = problem;
    this.#draw();
  }

  #recording() {
    const { take } = this;
    return new Recording(take?.playback ?? { nodes: [], marks: [], events: [], faults: [], violations: [] }, take && !take.verdict ? take.seconds : 0);
  }

  /** @param {number} index */
  #go(index) {
    if (!this.#steps[index]) return;
    location.hash = `tour/${this.#steps[index].name}`;
    this.#route();
  }

  #route() {
    const named = this.#steps.findIndex(step => location.hash === `#tour/${step.name}`);
    const index = named >= 0 ? named : Math.max(this.#index, 0);
    if (index === this.#index) return;
    this.#index = index;
    const { take } = this;
    this.#player.placeholder = take || this.#stage ? `Watch ${this.step.watch}` : 'This step was not recorded.';
    this.#player.open(this.#recording(), Boolean(take && !take.verdict));
    if (take && (this.#stage || this.#watched.has(take.id))) this.#player.toEnd();
    this.#draw();
  }

  async #press() {
    const { take } = this;
    if (!this.#stage) return this.#player.play();
    if (this.#isBusy || (take && !take.verdict && !take.prompt)) return;
    this.#isBusy = true;
    if (take?.prompt) this.#player.toEnd();
    this.#draw();
    await (take?.prompt ? this.#stage.proceed() : this.#stage.start(this.step.name));
    this.#isBusy = false;
    this.#draw();
  }

  #draw() {
    const { step, take } = this;
    const isRunning = Boolean(take && !take.verdict);
    const isLast = step === this.#steps.at(-1);
    const isWaiting = this.#isBusy || (isRunning && !take?.prompt);
    const verdict = take && (this.#watched.has(take.id) || take.verdict !== 'held') ? take.verdict : undefined;
    render(find('.slide-head', this.#root), [
      h('h2', { id: 'tour-heading', 'aria-live': 'polite' }, h('span', {}, `${this.#index + 1}/${this.#steps.length} `), step.title),
      step.source && h('span', { class: 'source' }, this.#stage ? step.source : `${step.source} (recorded)`),
      h('select', {
        id: 'tour-steps', 'aria-label': 'Go to a step', value: this.#index,
        onchange: (/** @type {Event} */ event) => this.#go(/** @type {HTMLSelectElement} */ (event.target).selectedIndex),
      }, this.#steps.map(({ title }, index) => h('option', { value: String(index) }, `${index + 1}. ${title}`))),
      h('p', { id: 'tour-claim' }, step.claim),
    ]);
    find('#player', this.#root).hidden = Boolean(step.commands);
    render(find('#tour-commands', this.#root), (step.commands ?? [])
      .flatMap(({ command, effect }) => [h('dt', {}, h('code', {}, command)), h('dd', {}, effect)]));
    render(find('.slide-foot', this.#root), [
      // Not `disabled`, which would drop the keyboard focus between two presses.
      !step.commands && h('button', {
        id: 'tour-do', type: 'button', 'aria-disabled': String(isWaiting), 'data-prompt': take?.prompt ?? false,
        onclick: () => this.#press(),
      },
        !this.#stage ? 'Play the recording' : isWaiting ? 'Running …' : take?.prompt ?? (take ? 'Run again' : step.button)),
      h('p', { id: 'tour-verdict', role: 'status', 'data-verdict': verdict ?? false }, this.#problem || (verdict
        ? [h('b', {}, verdictWords[verdict]), ` ${take?.result} `, take?.report && h('a', { href: take.report, target: '_blank' }, 'Report')]
        : take && `Watch ${step.watch}`)),
      isRunning && h('button', { id: 'tour-stop', type: 'button', onclick: () => this.#stage?.stop() }, 'Stop'),
      h('button', { id: 'tour-back', type: 'button', disabled: this.#index === 0, onclick: () => this.#go(this.#index - 1) }, 'Back'),
      h('button', { id: 'tour-next', type: 'button', onclick: () => this.#go(isLast ? 0 : this.#index + 1) },
        isLast ? 'To the start' : 'Next'),
    ]);
  }
}
