import { request } from './access.js';
import { byId, element, keyed, seconds, setText } from './dom.js';
import { isSilent } from './model.js';
import { oncePerPress } from './press.js';

const looks = { up: 'good', unreachable: 'bad', down: 'bad', gone: 'bad', unknown: 'warn' };

/** The table of nodes, and what may be asked of a member. */
export function drawNodes(model, connection) {
  const body = byId('nodes').tBodies[0];
  keyed(body, [...model.nodes.keys()], name => makeRow(name), (row, name) => {
    const node = model.nodes.get(name);
    const report = node.report;
    row.dataset.node = name;
    row.dataset.state = node.state;
    const cells = row.cells;
    setText(cells[1].firstChild, node.state);
    cells[1].firstChild.className = `state-${looks[node.state] ?? 'warn'}`;
    setText(cells[2], node.fresh ? String(model.shardsOf(name).length) : isSilent(node) ? '?' : '');
    setText(cells[3], node.fresh ? String(report.shards.filter(shard => shard.type === model.region).reduce((sum, shard) => sum + shard.entities, 0)) : '');
    setText(cells[4], node.fresh ? String(report.requestsUnderWay) : '');
    setText(cells[5], node.fresh ? node.rate.toFixed(0) : '');
    setText(cells[6], node.fresh ? `${Math.round(report.memoryBytes / 1048576)} MiB` : '');
    setText(cells[7], node.fresh ? seconds(report.uptimeSeconds) : '');
    const [leave, down] = cells[8].children;
    leave.disabled = connection.isElsewhere || node.state !== 'up';
    down.disabled = connection.isElsewhere || node.state !== 'unreachable';
  });
}

function makeRow(name) {
  const row = element('tr', {},
    element('th', { scope: 'row' }, name),
    element('td', {}, element('span')),
    ...Array.from({ length: 6 }, () => element('td')),
    element('td', {},
      element('button', { type: 'button', ariaLabel: `Let ${name} leave`, onclick: oncePerPress(() => change(name, 'leave')) }, 'Leave'),
      ' ',
      element('button', { type: 'button', ariaLabel: `Declare ${name} down`, onclick: oncePerPress(() => change(name, 'down')) }, 'Down')));
  return row;
}

async function change(name, operation) {
  if (!confirm(operation === 'leave' ? `Let ${name} leave the cluster? Its process will shut down.` : `Declare ${name} dead? Its shards start elsewhere.`)) return;
  const result = byId('action-result');
  try {
    const answer = await request(`/cluster/members/${encodeURIComponent(name)}?operation=${operation}`, {
      method: 'PUT',
    });
    const body = await answer.json();
    result.textContent = answer.ok ? `${name}: ${operation} requested.` : body.error;
  } catch {
    result.textContent = `No reply. The request for ${name} may or may not have arrived.`;
  }
}
