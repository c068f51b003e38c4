/** @import { Changes } from './changes.js' */

const maxSteps = 200;

/** A stack of undo or redo steps. A text area forgets its own when a script inserts another editor's text. */
export class UndoStack {
  /** @type {Changes[]} Newest first. Each applies to the result of the one before it. */
  #steps = [];

  /**
   * @param {Changes} step
   * @param {boolean} joins Whether to extend the newest step.
   */
  push(step, joins = false) {
    const newest = joins && this.pop();
    this.#steps = [newest ? step.compose(newest) : step, ...this.#steps].slice(0, maxSteps);
  }

  pop() { return this.#steps.shift(); }

  /** @param {Changes} remote Another editor's change to the current text. No step will revert it. */
  rebase(remote) {
    this.#steps = this.#steps.map(step => {
      const moved = step.map(remote, true);
      remote = remote.map(step);
      return moved;
    }).filter(step => !step.empty);
  }
}
