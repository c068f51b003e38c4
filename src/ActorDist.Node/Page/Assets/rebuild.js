import { request } from './access.js';
import { showOutput } from './output.js';
import { oncePerPress } from './press.js';
import { find, h, render } from './render.js';

// The notice about old code, for any local cluster. An application also gets the button that rebuilds it.

/** @param {string} error */
const showError = error => showOutput('The rebuild failed', error.split(/\r?\n/));

async function rebuildNow() {
  const { error } = await request('/lab/rebuild', { method: 'POST' }).then(reply => reply.json())
    .catch(() => ({ error: 'The lab did not reply, so the outcome is unknown.' }));
  if (error) showError(error);
}

/** @param {import('./run.js').Run} run */
export function drawRebuild({ code, rebuild }) {
  const button = /** @type {HTMLButtonElement} */ (find('#rebuild'));
  button.hidden = !code?.app;
  button.disabled = Boolean(rebuild?.doing);
  button.onclick ??= oncePerPress(rebuildNow);
  const content = code ? describe(code, rebuild) : [];
  const notice = find('#old-code');
  notice.hidden = content.length === 0;
  render(notice, content);
  // The notice is cut to one line.
  notice.title = notice.textContent ?? '';
}

/** @param {import('./run.js').Code} code @param {import('./run.js').Rebuild | null} rebuild @returns {import('./render.js').Child[]} */
function describe({ oldNodes, restart, app }, rebuild) {
  if (rebuild?.doing) return [`Rebuild: ${rebuild.doing} …`];
  if (oldNodes.length === 0) return [];
  const old = `Old code runs on ${oldNodes.join(', ')}. `;
  if (!app) return [old, 'To load your changes, run ', h('code', {}, restart)];
  const error = rebuild?.error;
  if (!error) return [old, 'To load your changes, press Rebuild.'];
  return [old, h('button', { type: 'button', class: 'link', onclick: () => showError(error) }, 'The last rebuild failed')];
}
