import { noteEpoch } from './retries.js';
import { hideSignIn, isSignInShown, offerInHeader, showSignIn } from './signin.js';

// The access token. It lives in this tab's session storage and never appears in a URL.

const storageKey = 'actordist.token';
const checkTimeout = 10_000;
const wrongToken = 'The node rejected this token. Check it and try again.';

/** Reads carry the token only after a node has demanded it. That tells the page whether its streams need the token too. */
export let readsNeedToken = false;

/** True while the page unloads after a sign-out. Nothing may be stored any more. */
export let isSigningOut = false;

/** The user has declined to sign in. The editor retries its writes, which must not ask again. */
let isReadOnly = false;

const token = () => sessionStorage.getItem(storageKey) ?? '';
/** A header cannot carry other characters, and fetch would fail as if the node were down. @param {string} text */
const fitsHeader = text => /^[ -~]+$/.test(text);

if (token()) offerInHeader('Sign out', signOut);
// The Back button can restore a page from before the sign-out.
addEventListener('pageshow', event => { if (event.persisted && readsNeedToken && !token()) location.reload(); });

/**
 * `fetch` with the token. If the node rejects the token of a write, the sign-in screen opens.
 * It bypasses the cache, which may still hold siblings that an older node sent without `Cache-Control`.
 * @param {string} url
 * @param {RequestInit} options
 * @returns {Promise<Response>}
 */
export async function request(url, options = {}) {
  const isWrite = (options.method ?? 'GET') !== 'GET';
  const sent = readsNeedToken || isWrite ? token() : null;
  const headers = new Headers(options.headers);
  if (sent) headers.set('Authorization', `Bearer ${sent}`);
  const reply = await fetch(url, { ...options, headers, cache: 'no-store' });
  noteEpoch(reply);
  if (reply.status !== 401) return reply;
  if (sent === null) readsNeedToken = true;
  // A 401 has no effect, so it is safe to send the request again with the token that it lacked.
  if (sent !== token()) return await request(url, options);
  if (isWrite && !isReadOnly) askForToken(url.startsWith('http') ? new URL(url).origin : '');
  return reply;
}

/** Opens the sign-in screen. @param {string} base The address of the node that demands a token, or '' for the page's own. */
export function askForToken(base) {
  if (isSignInShown()) return;
  ask(token() ? 'The node does not accept your token. Enter a valid one.' : '');

  /** @param {string} error */
  function ask(error) { showSignIn({ error, submit, skip: readsNeedToken ? undefined : skip }); }

  function skip() {
    isReadOnly = true;
    hideSignIn();
    offerInHeader('Sign in', () => askForToken(base));
  }

  /** @param {string} typed */
  async function submit(typed) {
    const error = await checkToken(base, typed);
    if (error) return ask(error);
    sessionStorage.setItem(storageKey, typed);
    noteSignedIn();
  }
}

/** Closes the sign-in screen. A frame's token may have been entered in its parent. */
export function noteSignedIn() {
  hideSignIn();
  isReadOnly = false;
  if (token()) offerInHeader('Sign out', signOut);
  dispatchEvent(new Event('signedin'));
}

/** Returns why a token does not work, or ''. If reads are open, only the next write can tell. @param {string} base @param {string} typed */
async function checkToken(base, typed) {
  if (!fitsHeader(typed)) return wrongToken;
  const options = { headers: { Authorization: `Bearer ${typed}` }, signal: AbortSignal.timeout(checkTimeout) };
  const reply = await fetch(`${base}/cluster/overview`, { ...options, cache: 'no-store' }).catch(() => null);
  if (!reply) return 'The node does not answer, so the token was not checked. Try again.';
  return reply.status === 401 ? wrongToken : '';
}

/** Loading the page anew closes its streams and drops everything that it has read. A `beforesignout` listener can cancel this. */
function signOut() {
  const frames = [...document.querySelectorAll('iframe')];
  const windows = [window, ...frames.flatMap(frame => frame.contentWindow ?? [])];
  if (!windows.every(each => each.dispatchEvent(new Event('beforesignout', { cancelable: true })))) return;
  isSigningOut = true;
  sessionStorage.clear();
  for (const frame of frames) frame.remove();
  document.body.hidden = true;
  // The fragment can name a key or a request.
  location.replace(location.pathname + location.search);
}
