import { find } from './render.js';
import { noteEpoch } from './retries.js';

// The access token. It lives in this tab's session storage and never appears in a URL.

const storageKey = 'actordist.token';
const field = /** @type {HTMLInputElement} */ (find('#token'));
field.value = sessionStorage.getItem(storageKey) ?? '';
if (field.value) find('#access').hidden = false;
field.onchange = () => sessionStorage.setItem(storageKey, field.value.trim());
find('#token-form').onsubmit = event => {
  event.preventDefault();
  find('#access').removeAttribute('open');
};

/** Reads carry the token only after a node has demanded it, because 0.1.1652 rejects the header on cross-origin reads. */
export let readsNeedToken = false;

const token = () => sessionStorage.getItem(storageKey) ?? '';

/**
 * `fetch` with the token. If the node rejects it, the token form opens.
 * It bypasses the cache, which may still hold siblings that an older node sent without `Cache-Control`.
 * @param {string} url
 * @param {RequestInit} options
 * @returns {Promise<Response>}
 */
export async function request(url, options = {}) {
  const [sent, headers] = [readsNeedToken || (options.method ?? 'GET') !== 'GET' ? token() : null, new Headers(options.headers)];
  // A header cannot carry other characters, and fetch would fail as if the node were down.
  if (sent && /^[ -~]+$/.test(sent)) headers.set('Authorization', `Bearer ${sent}`);
  const reply = await fetch(url, { ...options, headers, cache: 'no-store' });
  noteEpoch(reply);
  if (reply.status !== 401) return reply;
  find('#access').hidden = false;
  if (sent === null) {
    readsNeedToken = true;
    return await request(url, options);
  }
  if (sent === token()) find('#access').setAttribute('open', '');
  return reply;
}
