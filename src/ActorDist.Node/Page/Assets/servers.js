import { request } from './access.js';
import { find, h, render } from './render.js';
import { whileShown } from './views.js';

// The processes of `cluster.sh up --real-servers`, below the scaling groups. The cloud reports them, so they show without any node.

/**
 * @typedef {object} Server
 * @property {string} id
 * @property {string} name
 * @property {string} status
 * @property {number} [pid]
 * @property {number} [requests]
 * @property {string} [fault]
 * @property {{ balancer: string, condition: string }[]} nodes
 */

/** @typedef {{ balancer?: string, limit?: number, servers?: Server[], problem?: string }} Fleet */

const columns = ['Server', 'Name', 'State', 'Pid', 'Load balancer', 'Requests served'];

/** @type {Record<string, string>} */
const looks = { ACTIVE: 'good', ERROR: 'bad' };

/** @param {import('./source.js').Source} source */
export function startServers(source) {
  const section = Object.assign(document.createElement('section'), { id: 'servers', className: 'full', ariaLabel: 'Real servers' });
  whileShown(['autoscaling'], 1000, async () => {
    if (!source.isLab) return;
    render(section, [h('h2', {}, 'Real servers'), ...describe(await readFleet())]);
    if (!section.isConnected) find('[data-view=autoscaling]').append(section);
  });
}

/** @returns {Promise<Fleet>} */
async function readFleet() {
  try {
    const reply = await request('/lab/servers');
    return await reply.json();
  } catch {
    return { problem: 'The list of servers could not be read.' };
  }
}

/** @param {Fleet} fleet */
function describe({ balancer, limit, servers, problem }) {
  if (!servers) return [h('p', { class: 'quiet' }, problem)];

  const link = h('a', { href: balancer, target: '_blank' }, balancer);
  const header = h('tr', {}, columns.map(title => h('th', { scope: 'col' }, title)));
  const table = h('table', {}, h('thead', {}, header), h('tbody', {}, servers.map(row)));
  return [
    h('p', { class: 'quiet' }, `${servers.length} of at most ${limit} servers. The load balancer is at `, link),
    servers.length > 0 && h('div', { class: 'wide tall', tabindex: 0, role: 'region', 'aria-label': 'Table of servers' }, table),
  ];
}

/** @param {Server} server */
function row({ id, name, status, pid, requests, fault, nodes }) {
  const balancers = nodes.map(node => (node.condition === 'DRAINING' ? `${node.balancer} (draining)` : node.balancer));
  return h('tr', { 'data-pid': pid },
    h('th', { scope: 'row' }, id),
    h('td', {}, name),
    h('td', {}, h('span', { class: `state-${looks[status] ?? 'warn'}` }, status.toLowerCase()), fault && `: ${fault}`),
    h('td', {}, String(pid ?? '')),
    h('td', {}, balancers.join(', ') || 'none'),
    h('td', {}, String(requests ?? 0)));
}
