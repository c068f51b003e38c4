import { apply, changesOf, compare, invert, splicesOf } from './changes.js';
import { UndoStack } from './undo.js';

/** @import { Changes, Splice } from './changes.js' */
/** @typedef {{ revision: string, splice: Splice, outcome?: 'accepted' | 'unknown' }} Edit */

/**
 * One editor's text: a node's text at a revision, then at most one edit in flight, then the unsent changes.
 *
 * A node applies an edit only at the revision that it names. So an edit can be resent safely, and the next revision tells its outcome.
 * An idempotency key would require a majority, and stop typing on the minority side of a partition.
 */
export class Draft {
  revision = '';
  text = '';
  /** An insertion whose outcome had to be guessed, for the user to check. */
  doubtful = '';
  #base = '';
  /** @type {Edit | null} */
  #sent = null;
  #unsent = changesOf('');
  #undo = new UndoStack();
  #redo = new UndoStack();

  get isSaved() { return !this.#sent && this.#unsent.empty; }

  /** A copy without undo history, to follow another node. */
  fork() {
    const copy = new Draft();
    [copy.text, copy.#base, copy.#sent, copy.#unsent] = [this.text, this.#base, this.#sent, this.#unsent];
    return copy;
  }

  /**
   * @param {Splice} splice The user's edit.
   * @param {boolean} joins Whether it is undone together with the previous one.
   */
  type(splice, joins = false) {
    const changes = changesOf(this.text, [splice]);
    if (changes.empty) return;
    this.#redo = new UndoStack();
    this.#edit(changes, this.#undo, joins);
  }

  undo() { return this.#edit(this.#undo.pop(), this.#redo); }

  redo() { return this.#edit(this.#redo.pop(), this.#undo); }

  /** The edit to send. It stays the same until the revision changes or it is withdrawn. */
  next() {
    if (this.#sent || this.#unsent.empty) return this.#sent;
    const [first, ...others] = splicesOf(this.#unsent);
    // A replacement inserts first, so a rejected paste deletes nothing.
    const splice = first.insert ? { ...first, delete: 0 } : first;
    const rest = first.insert ? [{ ...first, insert: '' }, ...others] : others;
    this.#sent = { revision: this.revision, splice };
    this.#unsent = changesOf(this.#base, rest).map(this.#inFlight);
    return this.#sent;
  }

  /** Returns the edit in flight, which was not applied, to the unsent changes. */
  withdraw() {
    this.#unsent = this.#inFlight.compose(this.#unsent);
    this.#sent = null;
  }

  /**
   * Takes the next revision, and returns the changes to `text`.
   * @param {string} revision
   * @param {Splice[]} splices Each applies to the result of the one before it.
   * @param {boolean} isOwn Whether the node names this editor as the author.
   */
  takeChange(revision, splices, isOwn) {
    if (isOwn && this.#sent) {
      this.#confirm();
      return this.#rebase(revision, changesOf(this.#base));
    }
    let [text, remote] = [this.#base, changesOf(this.#base)];
    for (const splice of splices) {
      const step = changesOf(text, [splice]);
      [text, remote] = [apply(text, step), remote.compose(step)];
    }
    // If the node timed out on its disk, it reports the edit later without an author.
    if (this.#sent?.outcome === 'unknown') return this.takeText(revision, text);
    this.withdraw();
    return this.#rebase(revision, remote);
  }

  /**
   * Takes the whole text, which a node sends if it no longer has the missed revisions. Returns the changes to `text`.
   * @param {string} revision
   * @param {string} text
   */
  takeText(revision, text) {
    if (this.#sent && (this.#sent.outcome === 'accepted' || this.#isIn(text, this.#sent.splice))) this.#confirm();
    else this.withdraw();
    return this.#rebase(revision, compare(this.#base, text));
  }

  get #inFlight() { return changesOf(this.#base, this.#sent ? [this.#sent.splice] : []); }

  /**
   * Whether the edit in flight brings the base closer to the node's text.
   * @param {string} text
   * @param {Splice} splice
   */
  #isIn(text, { index, insert }) {
    const [ifLost, ifApplied] = [this.#base, apply(this.#base, this.#inFlight)].map(base => compare(base, text));
    const gain = sizeOf(ifLost) - sizeOf(ifApplied);
    const isContested = gain > 0 ? ifApplied.touchesRange(index, index + insert.length) : ifLost.touchesRange(index, index);
    if (!isContested) return gain > 0;
    // In doubt, repeat the edit. Rebasing drops a deletion of text that is already gone.
    if (!insert) return false;
    this.doubtful = insert;
    return gain >= insert.length;
  }

  #confirm() {
    this.#base = apply(this.#base, this.#inFlight);
    this.#sent = null;
  }

  /**
   * At the same position the user's text stays on the left, so two people's words do not interleave.
   * @param {string} revision
   * @param {Changes} remote
   */
  #rebase(revision, remote) {
    const visible = remote.map(this.#unsent);
    this.revision = revision;
    this.#base = apply(this.#base, remote);
    this.#unsent = this.#unsent.map(remote, true);
    this.text = apply(this.#base, this.#unsent);
    this.#undo.rebase(visible);
    this.#redo.rebase(visible);
    return visible;
  }

  /**
   * @param {Changes | undefined} changes
   * @param {UndoStack} history Receives the inverse.
   */
  #edit(changes, history, joins = false) {
    if (!changes) return null;
    history.push(invert(this.text, changes), joins);
    this.text = apply(this.text, changes);
    this.#unsent = this.#unsent.compose(changes);
    // Undoing a rejected replacement must leave nothing to send.
    if (!this.#sent && this.text === this.#base) this.#unsent = changesOf(this.#base);
    return changes;
  }
}

/** @param {Changes} changes */
function sizeOf(changes) {
  return splicesOf(changes).reduce((sum, splice) => sum + splice.delete + splice.insert.length, 0);
}
