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

  /** @param {() => void} redraw */
  constructor(redraw) { this.#redraw = redraw; }

  /** Unix milliseconds, or Infinity while the view is live. */
  get time() { return this.#position + (this.#playedAt && Date.now() - this.#playedAt); }

  get isLive() { return this.#position === Infinity; }

  /** @param {number} time */
  go(time, isPlaying = false) {
    [this.#position, this.#playedAt] = [time, isPlaying ? Date.now() : 0];
    this.#redraw();
  }

  /** @param {number[]} stops the times of all changes, in order @param {number[]} faults @param {number} now */
  draw(stops, faults, now) {
    const [start, time, isPlaying] = [stops[0] ?? now, Math.min(this.time, now), this.isLive || this.#playedAt > 0];
    const fraction = (/** @type {number} */ at) => (now > start ? (at - start) / (now - start) : 1);
    const scrub = (/** @type {Event} */ event) => {
      const part = Number(/** @type {HTMLInputElement} */ (event.target).value) / 1000;
      this.go(part < 1 ? start + part * (now - start) : Infinity);
    };
    return h('div', { class: 'transport', role: 'group', 'aria-label': 'Rewind' },
      transportButton(isPlaying ? 'Pause' : 'Play', () => this.go(time, !isPlaying)),
      transportButton('Step back', () => this.go(stops.findLast(at => at < time) ?? start)),
      transportButton('Step forward', () => this.go(stops.find(at => at > time) ?? Infinity)),
      h('div', { class: 'scrubber' },
        h('input', {
          type: 'range', min: 0, max: 1000, value: Math.round(1000 * fraction(time)), 'aria-label': 'Time',
          'aria-valuetext': clockOf(time), oninput: scrub,
        }),
        faults.filter(at => at >= start).map(at => h('i', { style: `left: ${99.5 * fraction(at)}%; width: .5%` }))),
      h('span', { class: 'clock' }, this.isLive ? clockOf(time) : `Rewound to ${clockOf(time)}`),
      h('button', { id: 'live', type: 'button', 'aria-pressed': String(this.isLive), onclick: () => this.go(Infinity) }, 'Live'));
  }
}
