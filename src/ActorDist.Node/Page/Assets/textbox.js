import { difference, splicesOf } from './changes.js';

/** @import { Changes } from './changes.js' */
/** @import { Draft } from './draft.js' */

/** Typing without a pause of this many milliseconds is one undo step. */
const undoPause = 700;

/** A text area turns a carriage return into a line feed or drops it, which would shift positions. */
const shown = (/** @type {string} */ text) => text.replaceAll('\r', '\u240d');

/** Connects a text area to a draft. */
export class TextBox {
  /** @type {(() => void)[] | null} Updates that wait for an input method, which a change of the text would interrupt. */
  #deferred = null;
  #last = { type: '', at: 0 };
  #area;
  #draft;
  #edited;

  /**
   * @param {HTMLTextAreaElement} area
   * @param {Draft} draft
   * @param {() => void} edited Called after the user changed the draft.
   */
  constructor(area, draft, edited) {
    this.#area = area;
    this.#draft = draft;
    this.#edited = edited;
    area.addEventListener('input', event => { if (!this.#deferred) this.#read(/** @type {InputEvent} */ (event).inputType); });
    area.addEventListener('compositionstart', () => { this.#deferred ??= []; });
    area.addEventListener('compositionend', () => {
      const deferred = this.#deferred ?? [];
      this.#deferred = null;
      this.#read('insertText');
      for (const update of deferred) update();
    });
    area.onbeforeinput = event => { if (event.inputType.startsWith('history')) this.#revert(event, event.inputType === 'historyRedo'); };
    area.onkeydown = event => {
      // On a non-Latin layout, shortcuts go by the key's position.
      const key = (/^[ -~]/.test(event.key) ? event.key : event.code.replace('Key', '')).toLowerCase();
      const isShortcut = key === 'z' && (event.ctrlKey || event.metaKey) || key === 'y' && event.ctrlKey;
      if (isShortcut && !event.altKey) this.#revert(event, key === 'y' || event.shiftKey);
    };
  }

  /** @param {() => void} update Runs now, or when the input method has finished. */
  whenIdle(update) {
    if (this.#deferred) this.#deferred.push(update);
    else update();
  }

  /**
   * Shows a text, and keeps the selection on the same words.
   * @param {string} text
   * @param {Changes} changes The changes from the text that is shown.
   */
  show(text, changes) {
    const area = this.#area;
    if (area.value === shown(text)) return;
    const { selectionStart, selectionEnd, selectionDirection } = area;
    const splice = difference(area.value, shown(text));
    area.setRangeText(splice.insert, splice.index, splice.index + splice.delete);
    const end = changes.mapPos(selectionEnd, -1);
    area.setSelectionRange(Math.min(changes.mapPos(selectionStart, 1), end), end, selectionDirection);
  }

  /** @param {string} type */
  #read(type) {
    const splice = difference(shown(this.#draft.text), this.#area.value, this.#area.selectionEnd);
    const at = performance.now();
    this.#draft.type(splice, type === this.#last.type && at - this.#last.at < undoPause);
    this.#last = { type, at };
    this.#edited();
  }

  /**
   * @param {Event} event
   * @param {boolean} isRedo
   */
  #revert(event, isRedo) {
    if (this.#deferred) return;
    event.preventDefault();
    const changes = !this.#area.readOnly && (isRedo ? this.#draft.redo() : this.#draft.undo());
    if (!changes) return;
    this.show(this.#draft.text, changes);
    const [first] = splicesOf(changes);
    if (first) this.#area.setSelectionRange(first.index + first.insert.length, first.index + first.insert.length);
    this.#last.type = '';
    this.#edited();
  }
}
