import { request } from './access.js';

// The reads and writes of the Key layer. They use the public HTTP API of one node, as any client would.

/** @typedef {{ outcome: 'done' | 'refused' | 'unknown', text: string }} Result */
/** @typedef {{ value?: string, base64?: string, dot?: string }} Sibling */
/** @typedef {{ body: any, headers: Headers }} Reply */

const timeout = 20_000;

/** A request that the node did not complete. */
class NotDone extends Error {
  /** @param {'refused' | 'unknown'} outcome @param {string} message */
  constructor(outcome, message) {
    super(message);
    this.outcome = outcome;
  }
}

/** @param {Promise<string>} operation @returns {Promise<Result>} */
export async function resultOf(operation) {
  try {
    return { outcome: 'done', text: await operation };
  } catch (error) {
    if (error instanceof NotDone) return { outcome: error.outcome, text: error.message };
    throw error;
  }
}

/** @typedef {{ r: string, w: string, sloppy: boolean }} Quorums */

export class KeyClient {
  #url;

  /** @param {string} base the node's address @param {string} type @param {string} name */
  constructor(base, type, name) {
    const encoded = encodeURIComponent(name);
    /** @type {Record<string, string>} */
    const paths = { register: `registers/${encoded}`, quorum: `quorum/${encoded.replace('%2F', '/')}` };
    this.#url = `${base}/v1/${paths[type] ?? `crdts/${encodeURIComponent(type)}/${encoded}`}`;
  }

  /** @param {Record<string, string | number>} change */
  async changeCrdt(change) {
    await this.#send('POST', '?w=local', JSON.stringify(change), { 'Content-Type': 'application/json' });
    return 'applied at w=local, without waiting for the other copies';
  }

  async readRegister() {
    const { body } = await this.#send('GET');
    return body.error ?? `${quote(body)}, version ${body.version}`;
  }

  /** @param {string} value */
  async writeRegister(value) {
    await this.#send('PUT', '', value);
    return 'accepted by a majority';
  }

  /** @param {Quorums} quorums */
  async readObject({ r, sloppy }) {
    const { body, headers } = await this.#send('GET', `?r=${r}&sloppy=${sloppy}`);
    return `${body.siblings?.map(quote).join(' and ') ?? 'not found'} (${headers.get('Quorum-Replicas')})`;
  }

  /**
   * Reads the object for its context, and writes over the values that the read returned.
   * @param {string} value @param {Quorums} quorums
   * @param {(string | undefined)[]} resolvedDots the siblings that the user has seen and wants to replace
   */
  async writeObject(value, { r, w, sloppy }, resolvedDots) {
    const isResolving = resolvedDots.length > 0;
    const read = await this.#send('GET', `?r=${r}&sloppy=${sloppy}`).catch(error => {
      // Empty fallbacks cannot answer a read, but they can store a write. Without a context it replaces nothing.
      if (sloppy && !isResolving && error instanceof NotDone) return null;
      throw error;
    });
    /** @type {Sibling[]} */
    const siblings = read?.body.siblings ?? [];
    if ((isResolving || siblings.length > 1) && siblings.some(({ dot }) => !resolvedDots.includes(dot))) {
      throw new NotDone('refused', `the read found ${siblings.map(quote).join(' and ')}. Press Resolve to replace all siblings.`);
    }
    const context = read?.headers.get('Quorum-Context');
    const { headers } = await this.#send('PUT', `?w=${w}&sloppy=${sloppy}`, value, context ? { 'Quorum-Context': context } : {});
    const effect = siblings.length > 0 ? `replaced ${siblings.map(quote).join(' and ')}` : 'written';
    return `${effect} (${headers.get('Quorum-Replicas')})`;
  }

  /** @param {string} method @param {string} [content] @param {Record<string, string>} headers @returns {Promise<Reply>} */
  async #send(method, query = '', content, headers = {}) {
    const isRead = method === 'GET';
    const options = { method, body: content, headers: { Accept: 'application/json', ...headers }, signal: AbortSignal.timeout(timeout) };
    const reply = await request(this.#url + query, options).catch(() => null);
    // A successful write and an error from the lab's proxy have no body.
    const body = await reply?.json().catch(() => null) ?? {};
    const hasNoSingleValue = isRead && [300, 404].includes(reply?.status ?? 0);
    if (reply && (reply.ok || hasNoSingleValue)) return { body, headers: reply.headers };
    const hadNoEffect = isRead || body.outcome === 'failed' || (reply && reply.status < 500);
    // The error ends with the node's health, which the page already shows.
    const reason = body.error?.split(' Seen from ')[0] ?? 'the node did not answer.';
    throw new NotDone(hadNoEffect ? 'refused' : 'unknown', reason);
  }
}

/** @param {Sibling} sibling */
const quote = ({ value, base64 }) => (value === undefined ? `base64 ${base64}` : `“${value}”`);
