import { apply, changesOf, compare, invert, sequenceOf, splicesOf } from './changes.js';
import { UndoStack } from './undo.js';

/** @import { Changes, Splice } from './changes.js' */
/** @typedef {{ revision: string, splice: Splice, outcome?: 'accepted', isDoubted?: boolean }} Edit */

/**
 * One editor's text: a node's text at a revision, then at most one edit in flight, then the unsent changes.
 *
 * A node applies an edit only at the revision that it names. So an edit can be resent safely, and the next revision tells its outcome.
 * An idempotency key would require a majority, and stop typing on the minority side of a partition.
 */
export class Draft {
  revision = '';
  text = '';
  /** @type {string[]} The insertions whose outcome is unknown, for the user to check. */
  doubtful = [];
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
    [copy.text, copy.#base, copy.#sent, copy.#unsent] = [this.text, this.#base, this.#sent && { ...this.#sent }, this.#unsent];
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
    return this.takeMissed(revision, splices, false);
  }

  /**
   * Takes edits whose authors are unknown, and returns the changes to `text`.
   * @param {string} revision
   * @param {Splice[]} splices Each applies to the result of the one before it.
   * @param {boolean} firstIsLocal Whether the first is the next edit on this editor's node. No other can be the edit in flight.
   */
  takeMissed(revision, splices, firstIsLocal) {
    const others = firstIsLocal ? this.#afterOwnInsertion(splices) : null;
    // The CRDT records nodes, not users, so another user may have typed the matching text.
    if (others) this.doubt(this.#sent);
    // A deletion is always withdrawn. Rebasing drops it if its text is gone.
    if (others) this.#confirm();
    else this.withdraw();
    return this.#rebase(revision, sequenceOf(this.#base, others ?? splices));
  }

  /**
   * Takes the whole text: at first, or from a node that lacks the version that this editor saw. Returns the changes to `text`.
   * @param {string} revision
   * @param {string} text
   */
  takeText(revision, text) {
    if (text !== this.#base) this.doubt(this.#sent);
    if (this.#sent?.outcome === 'accepted') this.#confirm();
    else this.withdraw();
    return this.#rebase(revision, compare(this.#base, text));
  }

  /**
   * Lists an unconfirmed insertion for the user to check, once.
   * @param {Edit | null} edit
   */
  doubt(edit) {
    if (!edit?.splice.insert || edit.outcome === 'accepted' || edit.isDoubted) return;
    edit.isDoubted = true;
    this.doubtful.push(edit.splice.insert);
  }

  get #inFlight() { return changesOf(this.#base, this.#sent ? [this.#sent.splice] : []); }

  /**
   * If the splices start with the insertion in flight, returns the rest of them.
   * @param {Splice[]} splices
   */
  #afterOwnInsertion([first, ...later]) {
    const own = this.#sent?.splice;
    if (!own?.insert || own.index !== first?.index) return null;
    const { length } = own.insert;
    // A node stores deleted characters as spaces, so a space matches any character that does not reach the final text.
    if (own.insert.split('').some((unit, i) => first.insert[i] !== unit && first.insert[i] !== ' ')) return null;
    const others = [{ ...first, index: first.index + length, insert: first.insert.slice(length) }, ...later];
    const [ifApplied, actual] = [[own, ...others], [first, ...later]].map(all => apply(this.#base, sequenceOf(this.#base, all)));
    return ifApplied === actual ? others : null;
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
