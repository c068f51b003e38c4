import { request } from './access.js';

// One call of the HTTP API, with its outcome in the three words of the guarantees.

/**
 * @typedef {object} Reply
 * @property {'done' | 'failed' | 'unknown'} outcome `failed` had no effect. `unknown` may have had one.
 * @property {number} status 0 if there was no reply
 * @property {string} text
 * @property {any} body the JSON, or an empty object
 * @property {Headers} headers
 */

/** A node answers 503 after 5 s without a majority, and the page must still be listening then. */
const timeout = 20_000;
const resendPause = 500;

/**
 * @param {string} method @param {string} url @param {object | string} [content] an object is sent as JSON
 * @param {Record<string, string>} headers @returns {Promise<Reply>}
 */
export async function call(method, url, content, headers = {}) {
  const isJson = typeof content === 'object';
  const options = {
    method,
    body: isJson ? JSON.stringify(content) : content,
    headers: isJson ? { 'Content-Type': 'application/json', ...headers } : headers,
    signal: AbortSignal.timeout(timeout),
  };
  try {
    const reply = await request(url, options);
    const text = await reply.text();
    const body = reply.headers.get('Content-Type')?.includes('json') && text ? JSON.parse(text) : {};
    return { outcome: outcomeOf(method, reply, body), status: reply.status, text, body, headers: reply.headers };
  } catch {
    return { outcome: method === 'GET' ? 'failed' : 'unknown', status: 0, text: '', body: {}, headers: new Headers() };
  }
}

/** Whether the node was not reached, or dropped the connection. The lab's proxy answers 502 for that. @param {Reply} reply */
export const isUnanswered = ({ status }) => status === 0 || status === 502;

/**
 * A node that loses its membership restarts inside its process, and drops the calls in progress. So this sends a call again for a while.
 * Use it only for a call that is safe to repeat.
 * @type {typeof call}
 */
export async function callUntilAnswered(method, url, content, headers) {
  const deadline = performance.now() + timeout;
  let reply = await call(method, url, content, headers);
  const mayBeDone = reply.outcome === 'unknown';
  while (isUnanswered(reply) && performance.now() < deadline) {
    await new Promise(done => setTimeout(done, resendPause));
    reply = await call(method, url, content, headers);
  }
  // A later failure says nothing about the first attempt.
  return mayBeDone && reply.outcome === 'failed' ? { ...reply, outcome: 'unknown' } : reply;
}

/** @param {string} method @param {Response} reply @param {any} body @returns {Reply['outcome']} */
function outcomeOf(method, reply, body) {
  if (reply.ok) return 'done';
  const hadNoEffect = method === 'GET' || reply.status < 500 || body.outcome === 'failed' || body.error?.type === 'ServiceUnavailable';
  return hadNoEffect ? 'failed' : 'unknown';
}

/** Why a call was not done, as a clause. Only a rejection that the page cannot foresee uses the API's text. @param {Reply} reply */
export function reasonOf(reply) {
  const { status, body } = reply;
  if (isUnanswered(reply)) return 'the node did not answer';
  if (status === 401) return 'you are not signed in';
  if (status >= 500) return 'no majority of the replicas answered';
  const message = body.error?.message ?? body.error ?? `the node answered ${status}`;
  return String(message).replace(/\.$/, '');
}
