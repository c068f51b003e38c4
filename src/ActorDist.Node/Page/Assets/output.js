import { request } from './access.js';
import { find, h, render } from './render.js';

// The dialog with a node's log, or with the errors of a rebuild. Both stay on this page: a saved run has neither.

const errorLine = /Exception\b|^(?:fail|crit): |\b(?:ERROR|ERR|FTL)\b|: error /;
const frameLine = /^\s+(?:at |--- )/;

const dialog = () => /** @type {HTMLDialogElement} */ (find('#output'));

/** Makes every element with `data-log` open that node's log. */
export function startLogs() {
  document.addEventListener('click', ({ target }) => {
    const node = target instanceof Element && target.closest('[data-log]')?.getAttribute('data-log');
    if (node) showLog(node);
  });
}

/** @param {string} node */
async function showLog(node) {
  /** @type {{ path?: string, lines?: string[], error?: string }} */
  const { path, lines = [], error } = await request(`/lab/nodes/${node}/log`, { signal: AbortSignal.timeout(15_000) })
    .then(reply => reply.json()).catch(() => ({ error: 'The lab did not reply.' }));
  const refresh = h('button', { type: 'button', 'data-log': node }, 'Refresh');
  showOutput(`Log of ${node}`, lines, error ?? `The last ${lines.length} lines of ${path}`, refresh);
}

/**
 * Opens the dialog at the last error, or else at the end.
 * @param {string} title @param {string[]} lines @param {string} note @param {import('./render.js').Child} [action]
 */
export function showOutput(title, lines, note = '', action = undefined) {
  const isError = (/** @type {string} */ line) => errorLine.test(line) && !frameLine.test(line);
  render(dialog(), [
    h('div', {}, h('h2', { id: 'output-title' }, title), action, h('button', { type: 'button', onclick: () => dialog().close() }, 'Close')),
    h('p', { class: 'quiet' }, note),
    h('pre', { tabindex: 0 }, lines.map(line => h('span', { class: isError(line) && 'violated' }, `${line}\n`))),
  ]);
  if (!dialog().open) dialog().showModal();
  const spans = [...dialog().querySelectorAll('pre span')];
  (spans.findLast(span => span.matches('.violated')) ?? spans.at(-1))?.scrollIntoView({ block: 'center' });
}
