import { h } from './render.js';
import { transportButton } from './transport.js';

const clockFormat = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });

/** @param {number} time Unix milliseconds */
export const clockOf = time => clockFormat.format(time);

/** The moment that a live view shows. Rewinding affects only the page. */
export class Rewind {
  #position = Infinity;
  /** When the replay began, or 0 while it is paused. */
  #playedAt = 0;
  #redraw;
  #end;

  /** @param {() => void} redraw @param {number} end the last moment of a saved run, which is never live */
  constructor(redraw, end = Infinity) {
    this.#redraw = redraw;
    this.#end = end;
  }

  /** Unix milliseconds, or Infinity while the view is live. */
  get time() { return Math.min(this.#position + (this.#playedAt && Date.now() - this.#playedAt), this.#end); }

  get isLive() { return this.time === Infinity; }

  get isPlaying() { return this.isLive || (this.#playedAt > 0 && this.time < this.#end); }

  /** @param {number} time */
  go(time, isPlaying = false) {
    [this.#position, this.#playedAt] = [time, isPlaying ? Date.now() : 0];
    this.#redraw();
  }

  /** @param {number[]} stops the times of all changes, in order @param {number[]} faults @param {number} now */
  draw(stops, faults, now) {
    const [start, time, isPlaying] = [stops[0] ?? now, Math.min(this.time, now), this.isPlaying];
    const isSaved = this.#end < Infinity;
    const fraction = (/** @type {number} */ at) => (now > start ? (at - start) / (now - start) : 1);
    const scrub = (/** @type {Event} */ event) => {
      const part = Number(/** @type {HTMLInputElement} */ (event.target).value) / 1000;
      this.go(part < 1 ? start + part * (now - start) : Infinity);
    };
    return h('div', { class: 'transport', role: 'group', 'aria-label': 'Rewind' },
      transportButton(isPlaying ? 'Pause' : 'Play', () => this.go(time < this.#end ? time : start, !isPlaying)),
      transportButton('Step back', () => this.go(stops.findLast(at => at < time) ?? start)),
      transportButton('Step forward', () => this.go(stops.find(at => at > time) ?? Infinity)),
      h('div', { class: 'scrubber' },
        h('input', {
          type: 'range', min: 0, max: 1000, value: Math.round(1000 * fraction(time)), 'aria-label': 'Time',
          'aria-valuetext': clockOf(time), oninput: scrub,
        }),
        faults.filter(at => at >= start).map(at => h('i', { style: `left: ${99.5 * fraction(at)}%; width: .5%` }))),
      h('span', { class: 'clock' }, this.isLive || isSaved ? clockOf(time) : `Rewound to ${clockOf(time)}`),
      !isSaved
        && h('button', { id: 'live', type: 'button', 'aria-pressed': String(this.isLive), onclick: () => this.go(Infinity) }, 'Live'));
  }
}
