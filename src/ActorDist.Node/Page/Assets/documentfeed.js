import { request } from './access.js';

/** The changes of a document for a connection: from the revision where the last one ended. */
export class DocumentFeed {
  onreopen = null;
  #path;
  #session;
  #nameOf;
  #seen;
  #take;

  /**
   * @param path where the document is
   * @param session this page
   * @param nameOf gives what the person is called
   * @param seen gives the query parameter `after`
   * @param take called with every message
   */
  constructor(path, session, nameOf, seen, take) {
    this.#path = path;
    this.#session = session;
    this.#nameOf = nameOf;
    this.#seen = seen;
    this.#take = take;
  }

  get path() { return `${this.#path}/changes?${new URLSearchParams({ session: this.#session, as: this.#nameOf(), ...this.#seen() })}`; }

  attach(source) {
    this.onreopen?.();
    source.onmessage = message => this.#take(JSON.parse(message.data));
  }

  /** Why the stream cannot be had at all, such as of a document that was deleted; null where it may be asked for again. */
  async refusal(base) {
    const leaving = new AbortController();
    try {
      const answer = await request(base + this.path, { signal: AbortSignal.any([leaving.signal, AbortSignal.timeout(2000)]) });
      return answer.status >= 400 && answer.status < 500 && answer.status !== 401 ? (await answer.json()).error : null;
    } catch {
      return null;
    } finally {
      leaving.abort();
    }
  }
}
