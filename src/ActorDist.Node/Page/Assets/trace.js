import { request } from './access.js';
import { demoPrefix } from './demokeys.js';
import { isRepeatedClick, oncePerPress } from './press.js';
import { find, h, render } from './render.js';
import { newKeyHeader } from './retries.js';
import { drawSequence } from './sequence.js';

// Sends one pbm command with --trace and draws its path.

/** @typedef {{ name: string, from: string, to?: string, text: string, voters: string[], problem?: string }} Phase */
/** @typedef {{ rows: import('./sequence.js').Row[], phases?: Phase[], gaps: string[] }} Trace */
/** @typedef {{ line: string, key?: Record<string, string> }} Command */

const examples = {
  'Scaling request': `autoscale submit -i ${demoPrefix}1 -g ${demoPrefix}traced -c 2`,
  'Register write': `register put -k ${demoPrefix}traced -v blue`,
  'Quorum write': `quorum put -k cart/${demoPrefix}traced -v milk -w quorum`,
  'CRDT update': `crdt add -k ${demoPrefix}traced -t aw-set -e milk -w majority`,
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
  find('#trace-submit').onclick = oncePerPress(() => run({ line: field.value }));

  /** @param {Command} command */
  async function run(command) {
    const number = ++latest;
    render(result, [h('p', { role: 'status' }, 'Running …')]);
    const { succeeded, parts } = await send(command, Math.max(600, Math.min(1100, result.clientWidth))).catch(error => ({
      succeeded: false,
      parts: [h('p', { role: 'status' }, `This page's node did not answer (${error.message}). The command may have run.`)],
    }));
    const onclick = (/** @type {MouseEvent} */ event) => !isRepeatedClick(event) && run(command);
    const retry = !succeeded && command.key && h('button', { type: 'button', onclick }, 'Retry safely');
    if (number !== latest) return;
    render(result, [retry, ...parts]);
    result.parentElement?.scrollIntoView({ block: 'nearest' });
  }
}

/** @param {Command} command */
function post({ line, key }) {
  return request('v1/traces', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...key },
    body: JSON.stringify({ command: wordsOf(line) }),
    signal: AbortSignal.timeout(100_000),
  });
}

/** @param {Command} command @param {number} width */
async function send(command, width) {
  let response = await post(command);
  // Only the node knows whether a key protects this command.
  if (response.status === 428) {
    command.key = newKeyHeader();
    response = await post(command);
  }
  /** @type {{ error?: string, reply?: string, display?: string, succeeded?: boolean, trace?: Trace }} */
  const { error, reply, display, succeeded, trace } = await response.json();
  const parts = [
    h('p', { role: 'status', class: succeeded ? '' : 'violated' }, error ?? h('samp', {}, display ?? reply)),
    trace && h('p', { class: 'unknown' }, trace.gaps.join(' ')),
    ...trace ? drawTrace(trace, width) : [],
  ];
  return { succeeded, parts };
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
