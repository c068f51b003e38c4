/** @import { Character } from './characters.js' */
/**
 * @typedef {{ author: string, number: number, characters: Character[], leftId: string }} Entry
 * One insertion. `number` is that of its first ID, and `leftId` is the character after which it was made, or ''.
 */

/** @param {Character} character */
function parseId({ id }) {
  const [author, number] = id.split(':');
  return { author, number: Number(number) };
}

/**
 * The editor's own insertions that an earlier node has stored, and that its present node may lack. The earlier node may never return, so
 * they stay in the text and are sent again with their IDs. A node accepts each author's IDs only in order.
 */
export class Backlog {
  /** @type {Entry[]} Every stored insertion, oldest first. */
  #stored = [];
  /** @type {Entry[]} */
  #queue = [];
  /** @type {Set<string>} The IDs of the queue's characters that are shown although the node does not have them. */
  #missing = new Set();

  /** The next insertion to send again. */
  get first() { return this.#queue.at(0); }

  /** @param {Character[]} characters An insertion that a node has stored. @param {string} leftId */
  record(characters, leftId) { this.#stored.push({ ...parseId(characters[0]), characters, leftId }); }

  /**
   * Starts over for a node's whole text.
   * @param {Character[]} shown The text so far.
   * @param {Character[]} node
   * @param {string} [waitingAuthor] The author of an insertion that is not stored yet, and needs all of its predecessors.
   * @returns {Character[]} The characters of the queue that were already deleted, and must be deleted again.
   */
  restart(shown, node, waitingAuthor) {
    /** @type {Map<string, number>} */
    const highest = new Map();
    for (const { author, number } of node.map(parseId)) highest.set(author, Math.max(number, highest.get(author) ?? 0));
    const doubtful = this.#stored.filter(({ author, number }) => number > (highest.get(author) ?? 0));

    const shownIds = new Set(shown.map(each => each.id));
    const visible = doubtful.filter(entry => entry.characters.some(each => shownIds.has(each.id)));
    const lastVisible = new Map(visible.map(({ author, number }) => [author, number]));
    this.#queue = doubtful.filter(({ author, number }) => author === waitingAuthor || number <= (lastVisible.get(author) ?? 0));

    const queued = this.#queue.flatMap(entry => entry.characters);
    this.#missing = new Set(queued.map(each => each.id).filter(id => shownIds.has(id)));
    return queued.filter(each => !shownIds.has(each.id));
  }

  /**
   * The node's text with the missing characters, each after the character that it followed so far.
   * @param {Character[]} shown
   * @param {Character[]} node
   */
  complete(shown, node) {
    if (this.#missing.size === 0) return node;
    /** @type {Map<string, Character[]>} */
    const followers = new Map(node.map(each => [each.id, []]));
    /** @type {Character[]} */
    const leading = [];
    for (const { id } of node) this.#missing.delete(id);
    let place = leading;
    for (const each of shown) {
      place = followers.get(each.id) ?? place;
      if (this.#missing.has(each.id)) place.push(each);
    }
    return leading.concat(node.flatMap(each => [each, ...followers.get(each.id) ?? []]));
  }

  /**
   * The position of the first insertion in the node's text. It goes behind its original neighbour if the reader cannot tell the
   * difference, because the CRDT also places characters relative to deleted ones.
   * @param {Character[]} shown The result of `complete`.
   * @param {Set<string>} deleted The IDs that the editor hides.
   */
  indexOfFirst(shown, deleted) {
    const isMissing = (/** @type {Character} */ each) => this.#missing.has(each.id);
    const next = this.#queue.flatMap(entry => entry.characters).find(isMissing);
    const end = next ? shown.findIndex(each => each.id === next.id) : shown.length;
    const shownIndex = shown.slice(0, end).filter(each => !isMissing(each)).length;

    const { characters, leftId } = this.#queue[0];
    const node = shown.filter(each => !isMissing(each));
    const originalIndex = node.findIndex(each => each.id === leftId) + 1;
    if (originalIndex === 0 && leftId !== '') return shownIndex;
    const between = node.slice(Math.min(originalIndex, shownIndex), Math.max(originalIndex, shownIndex));
    return !characters.some(isMissing) || between.every(each => deleted.has(each.id)) ? originalIndex : shownIndex;
  }

  /** @param {Entry} entry The node has stored it. */
  settle(entry) {
    this.#queue = this.#queue.filter(each => each !== entry);
    for (const { id } of entry.characters) this.#missing.delete(id);
  }

  /** @param {Entry} entry No replica has it, and the node rejects its IDs. */
  abandon(entry) {
    this.settle(entry);
    this.#stored = this.#stored.filter(each => each !== entry);
  }
}
