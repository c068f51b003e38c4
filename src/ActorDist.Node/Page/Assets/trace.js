import { request } from './access.js';
import { find, h, render } from './render.js';
import { drawSequence } from './sequence.js';

// Sends one pbm command with --trace and draws its path.

/** @typedef {{ name: string, from: string, to?: string, text: string, voters: string[], problem?: string }} Phase */
/** @typedef {{ rows: import('./sequence.js').Row[], phases?: Phase[], gaps: string[] }} Trace */

const examples = {
  'Scaling request': 'autoscale submit -i traced-1 -g demo/traced -c 2',
  'Register write': 'register put -k traced -v blue',
  'Quorum write': 'quorum put -k cart/traced -v milk -w 2',
  'CRDT update': 'crdt add -k traced -t aw-set -e milk -w majority',
};

/** Splits at spaces outside quotes. A line pasted from a terminal works too. @param {string} line */
function wordsOf(line) {
  const words = (line.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).filter(word => word !== '--trace')
    .map(word => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
  return words.slice(words.slice(0, 2).findIndex(word => word.endsWith('pbm')) + 1);
}

export function startTrace() {
  const [field, result] = [/** @type {HTMLInputElement} */ (find('#trace-command')), find('#trace')];
  let latest = 0;
  field.value = examples['Quorum write'];
  render(find('#trace-examples'), Object.entries(examples).map(([name, command]) =>
    h('button', { type: 'button', onclick: () => { field.value = command; field.focus(); } }, name)));
  find('#trace-form').onsubmit = async event => {
    event.preventDefault();
    const number = ++latest;
    render(result, [h('p', { role: 'status' }, 'Running …')]);
    const parts = await send(field.value, Math.max(600, Math.min(1100, result.clientWidth)))
      .catch(error => [h('p', { role: 'status' }, `This page's node did not answer (${error.message}). The command may have run.`)]);
    if (number === latest) render(result, parts);
  };
}

/** @param {string} line @param {number} width */
async function send(line, width) {
  const response = await request('v1/traces', {
    method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ command: wordsOf(line) }), signal: AbortSignal.timeout(100_000),
  });
  /** @type {{ error?: string, reply?: string, display?: string, succeeded?: boolean, trace?: Trace }} */
  const { error, reply, display, succeeded, trace } = await response.json();
  return [
    h('p', { role: 'status', class: succeeded ? '' : 'violated' }, error ?? h('samp', {}, display ?? reply)),
    trace && h('p', { class: 'unknown' }, trace.gaps.join(' ')),
    ...trace ? drawTrace(trace, width) : [],
  ];
}

/** A trace with phases shows those, and folds its messages. @param {Trace} trace @param {number} width */
function drawTrace({ rows, phases = [] }, width) {
  if (phases.length === 0) return [drawSequence(rows, width)];
  const summary = phases.map((phase, index) => ({
    ...phase, sent: 2 * index, received: 2 * index + 1,
    text: `${phase.name}: ${phase.text}${phase.voters.length > 1 ? `, ${phase.voters.length} votes` : ''}`,
  }));
  return [
    drawSequence(summary, width, rows.map(row => row.from)),
    h('details', {}, h('summary', {}, `Show all ${rows.length} steps`), drawSequence(rows, width)),
  ];
}
