import { byName } from './model.js';
import { shortNames } from './moment.js';
import { describePhi } from './phi.js';
import { h } from './render.js';

// One node's view as a table, with a column for each member.

/** @typedef {import('./gossip.js').GossipMember} GossipMember */
/** @typedef {import('./gossip.js').Suspicion} Suspicion */
/** @typedef {import('./observations.js').Observation<import('./gossip.js').View>} SeenView */

/** @param {string} name @param {SeenView | undefined} view @param {Suspicion[]} suspicions */
export function drawMatrix(name, view, suspicions) {
  const members = view?.value.members.toSorted((a, b) => byName(a.node, b.node)) ?? [];
  /** @type {(title: string, cell: (member: GossipMember) => import('./render.js').Child) => import('./render.js').Child} */
  const row = (title, cell) => h('tr', {}, h('th', { scope: 'row' }, title), members.map(member => h('td', {}, cell(member))));
  const yesOrNo = (/** @type {boolean} */ holds) => h('span', { class: !holds && 'state-warn' }, holds ? 'yes' : 'no');
  const title = view ? `View of ${name}` : `No report from ${name}`;
  const labels = shortNames(members.map(member => member.node));
  const headers = members.map(({ node }, i) => h('th', { scope: 'col', title: node }, labels[i], node === view?.value.leader && ' (leader)'));
  return h('div', { id: 'own-view', class: 'wide', tabindex: 0, role: 'region', 'aria-label': 'View of the selected node' }, h('table', {},
    h('tr', {}, h('th', { scope: 'col' }, title, view?.isStale && ' (stale)'), headers),
    row('Status', member => member.status),
    row('Reachable', member => yesOrNo(member.isReachable)),
    row('Has seen this gossip', member => yesOrNo(member.hasSeen)),
    row('Phi', member => suspicions.filter(({ node }) => node === member.node).map(describePhi)[0] ?? '–')));
}
