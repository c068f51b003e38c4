import { Backlog } from './backlog.js';
import { apply, changesOf, invert, splicesOf } from './changes.js';
import { changesBetween, identify, patch, textOf } from './characters.js';
import { UndoStack } from './undo.js';

/** @import { Changes, Splice } from './changes.js' */
/** @import { Character } from './characters.js' */
/** @typedef {{ author: { name: string, next: number }, characters: Character[], index: number, isOnNode: boolean }} Insertion */
/**
 * @typedef {object} Edit
 * @property {string} revision
 * @property {Splice} splice
 * @property {Character[]} deleted
 * @property {string} [id]
 * @property {Insertion} [insertion]
 * @property {string} [leftId] The character before the edit.
 * @property {import('./backlog.js').Entry} [resends] Set if an earlier node has stored this insertion.
 * @property {Character[]} [confirms] Set if the edit is empty, and only asks the node to store these deletions.
 * @property {string} [storedAt]
 */

/** @type {(revision: string, earlier?: string) => boolean} */
const hasReached = (revision, earlier = '') => {
  const [[epoch, number], [earlierEpoch, earlierNumber]] = [revision.split('.'), earlier.split('.')];
  return epoch === earlierEpoch && +number >= +earlierNumber;
};

/** @type {(characters: Character[], changes: Changes) => Character[]} */
const deletedBy = (characters, changes) => splicesOf(changes).flatMap(each => characters.slice(each.index, each.index + each.delete));

/**
 * One editor's text: a node's text, then the edits that the node has not confirmed, then the unsent changes.
 *
 * The editor chooses the IDs of the characters that it inserts, and remembers deletions by ID. So it can resend both safely,
 * also to another node. An idempotency key would require a majority, and stop typing on the minority side of a partition.
 */
export class Draft {
  revision = '';
  text = '';
  #author = { name: '', next: 1 };
  /** @type {Character[]} The text that the node has sent. */
  #received = [];
  #backlog = new Backlog();
  /** @type {Character[]} The received text with the backlog. */
  #node = [];
  /** @type {Insertion | null} */
  #insertion = null;
  /** @type {Set<string>} Kept for good, because the next node may still show these characters. */
  #deleted = new Set();
  /** @type {Map<string, Character>} The deleted characters that may still be on the node's disk. */
  #unstored = new Map();
  /** @type {Character[]} The node's text with that insertion and without those IDs. */
  #base = [];
  #unsent = changesOf('');
  /** @type {Edit | null} */
  #sending = null;
  /** @type {Set<Edit>} Stored edits that the stream may not have shown yet. */
  #accepted = new Set();
  #undo = new UndoStack();
  #redo = new UndoStack();

  get isSaved() { return !this.#backlog.first && this.#isApplied && this.#unsent.empty && this.#unstored.size === 0; }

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

  /** The edit to send. It is a new object whenever it must be sent again for a new revision. */
  next() {
    if (this.isSaved) return null;
    if (this.#backlog.first) return this.#sending ??= this.#resend(this.#backlog.first);
    if (this.#isApplied && !this.#unsent.empty) this.#takeUnsent();
    return this.#sending ??= this.#isApplied ? this.#confirmation() : this.#firstUnconfirmed();
  }

  /** @param {Edit} edit */
  isSending(edit) { return edit === this.#sending; }

  /**
   * Records that an edit is on the node's disk.
   * @param {Edit} edit
   * @param {string} revision A revision that includes it.
   */
  accept(edit, revision) {
    edit.storedAt = revision;
    this.#accepted.add(edit);
  }

  /** Returns the edit that the node rejected to the unsent changes. */
  withdraw() {
    const resends = this.#sending?.resends;
    if (resends) {
      this.#backlog.abandon(resends);
      this.#completeNode();
    } else {
      if (this.#insertion?.isOnNode) return;
      for (const { id } of this.#sending?.deleted ?? []) this.#forgetDeletion(id);
      this.#insertion = null;
    }
    this.#sending = null;
    const base = this.#withUnconfirmed();
    this.#unsent = changesBetween(base, this.#base).compose(this.#unsent);
    this.#base = base;
  }

  /**
   * Takes the next revision, and returns the changes to `text`.
   * @param {{ revision: string, splices: Splice[], ids: string[] }} change
   */
  takeChange({ revision, splices, ids }) { return this.#take(revision, patch(this.#received, splices, ids)); }

  /**
   * Takes the whole text, and returns the changes to `text`. It may be from another node, or from one that lost edits in a crash.
   * @param {{ revision: string, text: string, ids: string[], author: string }} whole
   */
  takeText({ revision, text, ids, author }) {
    this.#author = { name: author, next: 1 };
    this.#sending = null;
    if (this.#insertion) this.#insertion.isOnNode = false;
    const received = identify(text, ids);
    for (const { id } of this.#backlog.restart(this.#node, received, this.#insertion?.author.name)) this.#deleted.add(id);
    return this.#take(revision, received);
  }

  /** Forgets the confirmed edits, rebases the unsent ones, and returns the changes to `text`. */
  refresh() {
    for (const edit of this.#accepted) if (hasReached(this.revision, edit.storedAt)) this.#forget(edit);
    // Text can vanish and come back, if a node lost it in a crash and gets it again from a peer. The user's deletion must outlast that.
    const vanished = new Set(deletedBy(this.#base, changesBetween(this.#base, this.#withUnconfirmed())));
    for (const each of deletedBy(this.#base, this.#unsent)) if (vanished.has(each)) this.#delete(each);

    const base = this.#withUnconfirmed();
    const remote = changesBetween(this.#base, base);
    const visible = remote.map(this.#unsent);
    this.#base = base;
    // At the same position the user's text stays on the left, so two people's words do not interleave.
    this.#unsent = this.#unsent.map(remote, true);
    this.text = apply(textOf(base), this.#unsent);
    this.#undo.rebase(visible);
    this.#redo.rebase(visible);
    return visible;
  }

  get #isApplied() { return !this.#insertion && this.#base.length === this.#node.length; }

  /**
   * @param {string} revision
   * @param {Character[]} received
   */
  #take(revision, received) {
    this.revision = revision;
    this.#received = received;
    this.#completeNode();
    if (!this.#insertion?.isOnNode || this.#sending?.resends) this.#sending = null;
    for (const each of this.#node) if (this.#deleted.has(each.id)) this.#delete(each);
    return this.refresh();
  }

  /** Adds the backlog to the received text, and finds the place of the unconfirmed insertion in the result. */
  #completeNode() {
    const node = this.#backlog.complete(this.#node, this.#received);
    const insertion = this.#insertion;
    if (insertion) {
      const own = new Set(insertion.characters.map(each => each.id));
      const found = node.findIndex(each => own.has(each.id));
      insertion.isOnNode ||= found >= 0;
      insertion.index = found >= 0 ? found : this.#indexIn(node, insertion.index);
    }
    this.#node = node;
  }

  /**
   * Moves a position to the next text, behind the nearest earlier character that remains. Deleted characters are no guide, because two
   * nodes may have them in different places.
   * @param {Character[]} next @param {number} index
   */
  #indexIn(next, index) {
    const places = new Map(next.map(({ id }, i) => [id, i]));
    const left = this.#node.slice(0, index).findLast(({ id }) => places.has(id) && !this.#deleted.has(id));
    return (places.get(left?.id ?? '') ?? -1) + 1;
  }

  #withUnconfirmed() {
    const [node, own] = [this.#node, this.#insertion];
    const all = own && !own.isOnNode ? node.slice(0, own.index).concat(own.characters, node.slice(own.index)) : node;
    return this.#deleted.size > 0 ? all.filter(each => !this.#deleted.has(each.id)) : all;
  }

  #takeUnsent() {
    const [first, ...others] = splicesOf(this.#unsent);
    // A replacement inserts first, so a rejected paste deletes nothing.
    const taken = changesOf(this.#base, [first.insert ? { ...first, delete: 0 } : first]);
    this.#unsent = changesOf(this.#base, first.insert ? [{ ...first, insert: '' }, ...others] : others).map(taken);
    const author = this.#author;
    const characters = identify(first.insert, [`${author.name}:${author.next}:${first.insert.length}`]);
    if (first.insert) this.#insertion = { author, characters, index: first.index, isOnNode: false };
    for (const each of deletedBy(this.#base, taken)) this.#delete(each);
    this.#sending = null;
    this.#base = this.#withUnconfirmed();
  }

  /** @param {import('./backlog.js').Entry} entry @returns {Edit} */
  #resend(entry) {
    const splice = { index: this.#backlog.indexOfFirst(this.#node, this.#deleted), delete: 0, insert: textOf(entry.characters) };
    return { revision: this.revision, splice, id: entry.characters[0].id, deleted: [], resends: entry };
  }

  /** @returns {Edit} */
  #firstUnconfirmed() {
    const [revision, insertion] = [this.revision, this.#insertion ?? undefined];
    const splice = insertion
      ? { index: insertion.index, delete: 0, insert: textOf(insertion.characters) }
      : splicesOf(changesBetween(this.#node, this.#base))[0];
    const deleted = this.#node.slice(splice.index, splice.index + splice.delete);
    return { revision, splice, insertion, id: insertion?.characters[0].id, deleted, leftId: this.#node[splice.index - 1]?.id };
  }

  /** @returns {Edit} A deletion that the stream has shown cannot be resent, because its characters have no position any more. */
  #confirmation() {
    const [splice, id] = [{ index: 0, delete: 0, insert: '' }, `${this.#author.name}:${this.#author.next}`];
    return { revision: this.revision, splice, id, deleted: [], confirms: [...this.#unstored.values()] };
  }

  /** @param {Character} character */
  #delete(character) {
    this.#deleted.add(character.id);
    this.#unstored.set(character.id, character);
  }

  /** @param {string} id */
  #forgetDeletion(id) {
    this.#deleted.delete(id);
    this.#unstored.delete(id);
  }

  /** @param {Edit} edit */
  #forget(edit) {
    this.#accepted.delete(edit);
    for (const { id } of edit.deleted) this.#unstored.delete(id);
    // A character that has come back since then is another object.
    for (const each of edit.confirms ?? []) if (this.#unstored.get(each.id) === each) this.#unstored.delete(each.id);
    if (edit === this.#sending) this.#sending = null;
    if (edit.resends) {
      this.#backlog.settle(edit.resends);
      this.#completeNode();
    }
    if (!edit.insertion || edit.insertion !== this.#insertion) return;
    this.#backlog.record(edit.insertion.characters, edit.leftId ?? '');
    edit.insertion.author.next += edit.insertion.characters.length;
    this.#insertion = this.#sending = null;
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
    if (this.#isApplied && this.text === textOf(this.#base)) this.#unsent = changesOf(this.#base);
    return changes;
  }
}
