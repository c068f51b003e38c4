import { find, h, render } from './render.js';

// The sign-in screen, which hides the rest of the page, and the header's button to sign in or out.

/**
 * @typedef {object} SignIn
 * @property {string} error Why the last token did not work, or ''.
 * @property {(token: string) => void} submit
 * @property {() => void} [skip] Offered if the cluster allows reads without a token.
 */

const screen = Object.assign(document.createElement('main'), { id: 'sign-in', hidden: true });
const button = Object.assign(document.createElement('button'), { id: 'account', type: 'button', hidden: true });
document.body.append(screen);
find('header').append(button);

export const isSignInShown = () => !screen.hidden;

/** @param {SignIn} signIn */
export function showSignIn({ error, submit, skip }) {
  /** @param {Event} event */
  const onsubmit = event => {
    event.preventDefault();
    submit(/** @type {HTMLInputElement} */ (find('#token')).value.trim());
  };
  render(screen, [h('form', { onsubmit },
    h('h1', {}, 'Sign in to ActorDist'),
    h('p', { class: 'quiet' }, skip ? `Changes on ${location.host} require a token.` : `${location.host} requires a token.`),
    h('label', { for: 'token' }, 'Access token'),
    h('input', { id: 'token', type: 'password', required: true, autocomplete: 'off', 'aria-describedby': 'token-error' }),
    h('p', { id: 'token-error', role: 'alert' }, error),
    h('button', { type: 'submit' }, 'Sign in'),
    skip && h('button', { type: 'button', class: 'link', onclick: skip }, 'Continue read-only'),
    h('p', { class: 'quiet' }, 'Use the token from the node’s ', h('code', {}, 'actordist.token-file'), ' or ',
      h('code', {}, 'ACTORDIST_TOKEN'), '. This tab keeps it until you sign out or close the tab.'))]);
  screen.hidden = false;
  const field = /** @type {HTMLInputElement} */ (find('#token'));
  field.focus();
  field.select();
}

export function hideSignIn() {
  screen.hidden = true;
  screen.replaceChildren();
}

/** @param {string} label @param {() => void} action */
export function offerInHeader(label, action) {
  button.hidden = false;
  button.textContent = label;
  button.onclick = action;
}
