import { drawEvidence, drawNodeView, drawViolation } from './evidence.js';
import { drawPicture } from './picture.js';
import { Recording } from './recording.js';
import { h, render } from './render.js';
import { transportButton } from './transport.js';

const speeds = [0.1, 0.25, 0.5, 1, 2, 4];
const scrubSteps = 1000;
/** Requests take milliseconds, so playback rests this long after each reply to let people read it. */
const restMs = 1100;
/** The time to read one character of a caption, at about 200 words a minute. */
const readingMs = 55;
const frameMs = matchMedia('(prefers-reduced-motion: reduce)').matches ? 250 : 33;

/** Plays a recording, which may still be growing. The tour, reports and the exported tour all use it. */
export class Player {
  #root;
  #recording = new Recording({ nodes: [], marks: [], events: [], faults: [], violations: [] });
  #time = 0;
  #speed = 1;
  #isPlaying = false;
  #isLive = false;
  #restUntil = 0;
  #selected = '';
  /** @type {import('./recording.js').Violation | undefined} */
  #violation;
  /** Shown while there is no evidence. */
  placeholder = '';
  /** Whether playback waits until each caption can have been read. A speaker sets the pace of a live run. */
  waitsForReader = false;
  /** @type {{ text: string, shownAt: number }} */
  #caption = { text: '', shownAt: 0 };
  /** Called when the last moment of a finished recording is on screen. */
  onEnd = () => {};

  /** @param {HTMLElement} root */
  constructor(root) {
    this.#root = root;
    root.classList.add('player');
    let last = performance.now();
    setInterval(() => {
      const now = performance.now();
      if (this.#isPlaying && now >= this.#restUntil && root.offsetParent) this.#advance((now - last) / 1000);
      last = now;
    }, frameMs);
    document.addEventListener('keydown', event => {
      if (!root.offsetParent || event.ctrlKey || event.altKey || event.metaKey) return;
      if (event.target instanceof Element && event.target.closest('select, input:not([type=range])')) return;
      if (event.key === 'k') this.#toggle(); else if (event.key === ',') this.#step(-1); else if (event.key === '.') this.#step(1);
    });
  }

  /** Shows a recording from its beginning, paused. @param {Recording} recording @param {boolean} isLive */
  open(recording, isLive = false) {
    [this.#time, this.#isPlaying, this.#selected, this.#violation] = [recording.start, false, '', undefined];
    this.extend(recording, isLive);
  }

  /** Takes a longer version of the recording and keeps the position. @param {Recording} recording @param {boolean} isLive */
  extend(recording, isLive) {
    [this.#recording, this.#isLive] = [recording, isLive];
    this.#show(this.#time);
  }

  play() {
    [this.#isPlaying, this.#violation, this.#restUntil] = [true, undefined, 0];
    this.#show(!this.#isLive && this.#time >= this.#recording.end ? this.#recording.start : this.#time);
  }

  /** Jumps to the newest moment, and follows a live run from there. */
  toEnd() {
    [this.#isPlaying, this.#violation, this.#restUntil] = [this.#isLive, undefined, 0];
    this.#show(this.#recording.end);
  }

  #toggle() { if (this.#isPlaying) this.#pauseAt(this.#time); else this.play(); }

  /** @param {number} time @param {import('./recording.js').Violation} [violation] */
  #pauseAt(time, violation) {
    [this.#isPlaying, this.#violation] = [false, violation];
    this.#show(time);
  }

  /** @param {1 | -1} direction */
  #step(direction) {
    const { stops, start, end } = this.#recording;
    this.#pauseAt(direction > 0 ? stops.find(at => at > this.#time) ?? end : stops.findLast(at => at < this.#time) ?? start);
  }

  get #pace() { return this.#speed * (this.#recording.latest('pace', this.#time)?.value ?? 1); }

  /** The time that playback must not pass yet, because the next caption would replace one that is still being read. */
  get #readingLimit() {
    const { text, shownAt } = this.#caption;
    const isRead = performance.now() - shownAt >= text.length * readingMs / this.#speed;
    if (!this.waitsForReader) return Infinity;
    const next = this.#recording.all('caption').find(mark => mark.at > this.#time)?.at ?? Infinity;
    return isRead ? next : Math.max(this.#time, next - 0.001);
  }

  /** @param {number} seconds */
  #advance(seconds) {
    const to = Math.min(this.#time + seconds * this.#pace, this.#readingLimit);
    const [listed, drawn, pace] = ['reply', 'sequence', 'pace'].map(kind => this.#recording.all(kind).find(mark => mark.at > this.#time)?.at ?? Infinity);
    const reply = Math.min(listed, drawn);
    if (reply <= Math.min(to, pace)) this.#restUntil = performance.now() + restMs / this.#speed;
    this.#show(Math.min(to, reply, pace));
  }

  /** @param {number} wanted */
  #show(wanted) {
    const recording = this.#recording;
    const time = this.#time = Math.max(recording.start, Math.min(wanted, recording.end));
    const hasEnded = !this.#isLive && time >= recording.end;
    if (hasEnded) this.#isPlaying = false;
    const select = (/** @type {string} */ node) => {
      [this.#selected, this.#violation] = [node === this.#selected ? '' : node, undefined];
      this.#show(this.#time);
    };
    const detail = this.#violation ? drawViolation(this.#violation) : this.#selected && drawNodeView(recording, time, this.#selected);
    const evidence = detail ? [detail, h('button', { type: 'button', onclick: () => select('') }, 'Back to the evidence')] : drawEvidence(recording, time);
    const undrawn = recording.faultsAt(time).filter(fault => !fault.shape).map(fault => `Fault: ${fault.what}`);
    const text = recording.latest('caption', time)?.subject ?? '';
    if (text !== this.#caption.text) this.#caption = { text, shownAt: performance.now() };
    this.#root.dataset.time = String(time);
    render(this.#root, [
      recording.nodes.length > 0 && h('div', { class: 'picture' }, drawPicture(recording, time, this.#selected, select)),
      h('div', { class: 'evidence', role: 'region', 'aria-label': 'Evidence', tabindex: 0 },
        evidence.some(Boolean) ? evidence : h('p', { class: 'placeholder' }, this.placeholder)),
      h('p', { class: 'caption', role: 'status' }, undrawn.join('. ') || text),
      this.#transport(),
    ]);
    if (hasEnded) this.onEnd();
  }

  #transport() {
    const recording = this.#recording;
    const { start, end, faults, violations } = recording;
    const valueOf = (/** @type {Event} */ event) => Number(/** @type {HTMLInputElement} */ (event.target).value);
    /** @type {typeof transportButton} */
    const button = (label, onclick) => transportButton(label, onclick, end <= start);
    const violation = violations[(violations.findIndex(each => each === this.#violation) + 1) % violations.length];
    return h('div', { class: 'transport', role: 'group', 'aria-label': 'Timeline' },
      button(this.#isPlaying ? 'Pause' : 'Play', () => this.#toggle()),
      button('Step back', () => this.#step(-1)),
      button('Step forward', () => this.#step(1)),
      button('Jump to the end', () => this.toEnd()),
      h('div', { class: 'scrubber' },
        h('input', {
          type: 'range', min: 0, max: scrubSteps, value: end > start ? Math.round(recording.fraction(this.#time) * scrubSteps) : 0,
          'aria-label': 'Time', 'aria-valuetext': recording.clock(this.#time), disabled: end <= start,
          oninput: (/** @type {Event} */ event) => this.#pauseAt(end - (end - start) * (1 - valueOf(event) / scrubSteps)),
        }),
        faults.map(({ what, from, to }) =>
          h('i', { title: what, style: `left: ${100 * recording.fraction(from)}%; right: ${100 - 100 * recording.fraction(to)}%` }))),
      h('span', { class: 'clock' }, `${recording.clock(this.#time)} / ${this.#isLive ? 'live' : recording.clock(end)}`),
      recording.all('pace').length > 0 && h('span', { class: 'clock' }, this.#pace < 1 ? 'slow motion' : this.#pace > 1 ? 'time-lapse' : 'real time'),
      h('select', { 'aria-label': 'Speed', onchange: (/** @type {Event} */ event) => { this.#speed = valueOf(event); this.#show(this.#time); } },
        speeds.map(speed => h('option', { value: speed, selected: speed === 1 }, `${speed}×`))),
      violation && h('button', {
        type: 'button', class: 'violation',
        onclick: () => this.#pauseAt(violation.operations.reduce((last, mark) => Math.max(last, mark.until ?? mark.at), 0), violation),
      }, this.#violation && violations.length > 1 ? 'Next violation' : 'Show the violation'));
  }
}
