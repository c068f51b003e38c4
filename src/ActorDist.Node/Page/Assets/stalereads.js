// Recognizes a read that returns something which an acknowledged write of this page has replaced.

/** @typedef {import('./storeoperations.js').Answer} Answer */

export class StaleReads {
  /** The acknowledged values of each key, oldest first. @type {Map<string, string[]>} */
  #written = new Map();

  /**
   * Notes an operation, and returns whether it is a stale read. A value that this page never wrote may be another client's newer one.
   * @param {string} key @param {string} operation @param {string} typed the value in the form @param {Answer} answer
   */
  take(key, operation, typed, { outcome, text = '', isMissing }) {
    if (outcome !== 'ok') return false;
    const written = this.#written.get(key) ?? [];
    if (operation !== 'read') {
      this.#written.set(key, [...written, operation === 'increment' ? text : typed].slice(-100));
      return false;
    }
    return isMissing ? written.length > 0 : written.includes(text) && text !== written.at(-1);
  }
}
