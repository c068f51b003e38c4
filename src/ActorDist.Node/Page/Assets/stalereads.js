// Recognizes a read that returns something which an acknowledged write of this page has replaced.

/** @typedef {{ value?: string, order: number }} Version `order` rises with each write of any client. It is 0 for a missing key. */

/** @type {Record<'register' | 'quorum', (reply: import('./call.js').Reply) => Version>} */
export const versionIn = {
  register: ({ status, text, headers }) =>
    (status === 404 ? { order: 0 } : { value: text, order: Number(headers.get('ETag')?.replaceAll('"', '')) }),
  quorum: ({ status, body }) => {
    if (status === 404) return { order: 0 };
    const [{ value, writtenAt }] = body.siblings;
    const [milliseconds, counter] = writtenAt.split('+').map(Number);
    return { value, order: milliseconds + counter / 1024 };
  },
};

export class StaleReads {
  #newest = 0;

  /** @param {Version} version */
  acknowledge({ order }) { this.#newest = Math.max(this.#newest, order); }

  /** Undefined if the page has written nothing, and so cannot tell. @param {Version} version */
  isStale({ order }) { return this.#newest === 0 ? undefined : order < this.#newest; }
}
