/**
 * Tracks whether a majority of the replicas has the edits that the editor's node has stored. Edits are sent at `local`, so that typing
 * continues in a partition. Call `confirm` after each one, and periodically to retry.
 */
export class Majority {
  /** Whether the last attempt failed. */
  isMissing = false;
  #stored = 0;
  #confirmed = 0;
  #isAsking = false;
  #replicate;

  /** @param {() => Promise<{ ok: boolean }>} replicate Writes the node's whole text to a majority. */
  constructor(replicate) {
    this.#replicate = replicate;
  }

  get hasAll() { return this.#confirmed === this.#stored; }

  /** Records that the node has stored text that a majority may lack. */
  noteStored() { this.#stored++; }

  async confirm() {
    while (!this.hasAll && !this.#isAsking) {
      const stored = this.#stored;
      this.#isAsking = true;
      const reply = await this.#replicate().catch(() => null);
      this.#isAsking = false;
      this.isMissing = !reply?.ok;
      if (this.isMissing) return;
      this.#confirmed = stored;
    }
  }
}
