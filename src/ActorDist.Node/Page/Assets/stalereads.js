// Recognizes a read that returns something which an acknowledged write of this page has replaced.

export class StaleReads {
  /** The acknowledged values, oldest first. @type {string[]} */
  #written = [];

  /** @param {string} value */
  acknowledge(value) { this.#written = [...this.#written, value].slice(-100); }

  /**
   * A value that this page never wrote may be another client's newer one.
   * @param {string | undefined} value undefined if the key is missing
   */
  isStale(value) {
    if (value === undefined) return this.#written.length > 0;
    return this.#written.includes(value) && value !== this.#written.at(-1);
  }
}
