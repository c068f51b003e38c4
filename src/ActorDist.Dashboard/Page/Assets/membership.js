import { describeStale, drawLine, drawNote, shorten } from './layers.js';
import { drawMatrix } from './matrix.js';
import { byName } from './model.js';
import { cardWidth, drawBadge } from './moment.js';
import { drawPhi, worstSuspicion } from './phi.js';
import { drawPhiCurves } from './phicurve.js';
import { h } from './render.js';
import { clockOf } from './rewind.js';
import { isOutside } from './ring.js';

// The Membership layer. Each card shows the members as that node knows them.

/** @typedef {import('./gossip.js').View} View */
/** @typedef {import('./gossip.js').GossipMember} GossipMember */
/** @typedef {import('./observations.js').Observation<View>} SeenView */

const mostTiles = 12;
const listedChanges = 200;
/** Views that are further apart belong to different joins of the same node. */
const longestJoinMs = 10_000;
/** These states are sampled from the node's own status, which its view gives to the millisecond. */
const ownStates = ['starting', 'joining', 'weaklyup', 'up', 'leaving', 'exiting'];
/** The members have the colours of the shards. @type {Record<string, string>} */
const statusLooks = { Up: 'running', Joining: 'moved', WeaklyUp: 'moved' };
const legend = { running: 'Up', moved: 'Joining', unknown: 'Leaving or Down', orphan: 'unreachable' };

/**
 * @param {import('./gossip.js').GossipRecord} record
 * @param {Record<string, string>} states
 * @param {{ time: number, start: number, selected: string, show: (time: number, node: string) => void }} options
 * `start` is the earliest time that the page can show.
 * @returns {import('./layers.js').LayerPicture}
 */
export function drawMembership(record, states, { time, start, selected, show }) {
  const views = record.views.at(time, states);
  const fresh = [...views].filter(([, view]) => !view.isStale).sort(([a], [b]) => byName(a, b));
  const suspicions = [...record.detectors.at(time, states).values()].filter(each => !each.isStale).flatMap(each => each.value);
  const changes = record.changes(start, listedChanges);
  const names = [...new Set([...Object.keys(states), ...fresh.map(([name]) => name)])];
  const cards = names.map(name => {
    const view = views.get(name);
    const suspicion = worstSuspicion(name, suspicions);
    const change = changes.find(({ at, node }) => at === time && node === name);
    const content = [
      view ? drawView(view, time) : drawLine('no report', 72, 16, 'faint'),
      view?.value.leader === name && !view.isStale && drawBadge('leader', 'leader', -4),
      suspicion && !change && drawPhi(suspicion),
      change && drawNote(shorten(change.text.split(';')[0], 27)),
    ];
    return { name, state: stateOf(name, states[name] ?? 'starting', view), content };
  });
  const join = latestJoin(changes);
  const ownSuspicions = suspicions.filter(({ observer }) => observer === selected);
  return {
    cards,
    legend: h('p', { class: 'legend' },
      Object.entries(legend).map(([look, words]) => h('span', {}, h('i', { class: look }), words)),
      h('span', {}, '✓ has seen this gossip')),
    caption: [...drawVerdicts(fresh), drawOutsiders(states)],
    panel: [
      drawPhiCurves(record.silences, time, selected),
      drawMatrix(selected, views.get(selected), ownSuspicions),
      h('h2', { id: 'gossip-heading' }, 'Gossip, node by node'),
      join && h('button', { id: 'last-join', type: 'button', onclick: () => show(join.at, join.node) },
        `Rewind to the join of ${join.joining}`),
      h('ol', { id: 'gossip', class: 'steps', tabindex: 0, 'aria-labelledby': 'gossip-heading' }, drawChanges(changes, time, show)),
    ],
  };
}

/** The first view that had the latest joining node. @param {import('./gossip.js').ViewChange[]} changes */
export function latestJoin(changes) {
  const joins = changes.filter(change => change.joining !== undefined);
  const last = joins.at(-1);
  return last && joins.find(({ joining, at }) => joining === last.joining && last.at - at < longestJoinMs);
}

/** @param {Record<string, string>} states */
function drawOutsiders(states) {
  const names = Object.keys(states).filter(name => isOutside(states[name])).sort(byName);
  return names.length > 0 && h('p', { id: 'outsiders' }, h('b', { class: 'unknown' }, `Outside the cluster: ${names.join(', ')}. `),
    'Such a node runs but is not a member, so it does not gossip. It joins once it reaches a majority.');
}

/** @param {string} name @param {string} sampled @param {SeenView} [view] */
function stateOf(name, sampled, view) {
  if (!view || view.isStale || !ownStates.includes(sampled)) return sampled;
  const self = view.value.members.find(member => member.node === name);
  return self?.status.toLowerCase() ?? 'starting';
}

/** @param {SeenView} view @param {number} time */
function drawView(view, time) {
  const { members, isConverged, leader } = view.value;
  const upCount = members.filter(member => lookOf(member) === 'running').length;
  const progress = view.isStale ? describeStale(view, time) : describeProgress(view.value);
  return h('g', { class: 'observed', 'data-stale': view.isStale, 'data-converged': String(isConverged), 'data-leader': leader },
    members.length > mostTiles ? drawLine(`${upCount} of ${members.length} Up and reachable`, 62, 16) : drawTiles(members),
    drawLine(progress, 96, 16, isConverged ? 'good' : 'warn'));
}

/** @param {View} view */
function describeProgress({ members, isConverged }) {
  if (isConverged) return 'converged';
  if (members.length === 0) return 'in no cluster';
  if (members.some(member => lookOf(member) === 'orphan')) return 'cannot converge';
  return `seen by ${members.filter(member => member.hasSeen).length} of ${members.length}`;
}

/** @param {GossipMember} member */
function lookOf({ status, isReachable }) {
  if (!isReachable && status !== 'Down' && status !== 'Exiting') return 'orphan';
  return statusLooks[status] ?? 'unknown';
}

/** @param {GossipMember[]} members */
function drawTiles(members) {
  const sorted = members.toSorted((a, b) => byName(a.node, b.node));
  const pitch = Math.min(52, (cardWidth - 16) / sorted.length);
  const width = pitch - 4;
  const labels = tileLabels(sorted.map(member => member.node), Math.floor(width / 9.5));
  return sorted.map((member, i) => {
    const look = lookOf(member);
    const x = (cardWidth - pitch * sorted.length) / 2 + i * pitch + 2;
    const facts = { 'data-member': member.node, 'data-status': member.status, 'data-seen': member.hasSeen };
    return h('g', { class: `member ${look}`, transform: `translate(${x} 36)`, ...facts },
      h('title', {}, `${member.node}: ${member.status}`),
      h('rect', { width, height: 26, rx: look === 'moved' ? 13 : 4 }),
      h('text', { x: width / 2, y: 19 }, labels[i]),
      member.hasSeen && h('path', { d: `M${width / 2 - 6} 35l4 4l8 -8` }));
  });
}

/** The end of each name or host, if that tells the members apart, or else their positions. @param {string[]} names @param {number} room */
function tileLabels(names, room) {
  const hosts = names.map(name => name.replace(/:\d+$/, ''));
  const endings = [names, hosts, hosts.map(host => host.split('.')[0])].map(list => list.map(name => name.slice(-room)));
  return endings.find(labels => new Set(labels).size === names.length) ?? names.map((_, i) => String(i + 1));
}

/** Only a leader's view decides anything, and each side of a partition has its own leader. @param {[string, SeenView][]} fresh */
function drawVerdicts(fresh) {
  if (fresh.length === 0) return [h('p', { class: 'quiet' }, 'No node has reported its view for this moment.')];
  const leaders = fresh.filter(([name, view]) => view.value.leader === name);
  const speakers = leaders.length > 0 ? leaders : fresh.slice(0, 1);
  const factsOf = (/** @type {View} */ view) => view.members.map(({ node, status, isReachable }) => [node, status, isReachable]).join();
  return speakers.map(([name, { value }]) => {
    // The leader cannot know of a change that has not reached it yet.
    const isAhead = (/** @type {[string, SeenView]} */ [peer, view]) => view.value.members.length > 0
      && value.members.some(({ node, hasSeen }) => node === peer && hasSeen) && factsOf(view.value) !== factsOf(value);
    const ahead = value.isConverged ? fresh.filter(isAhead).map(([peer]) => peer) : [];
    const isConverged = value.isConverged && ahead.length === 0;
    return h('p', {},
      h('b', { class: isConverged ? 'held' : 'unknown' }, `${value.leader === name ? 'Leader' : 'Seen from'} ${name}. `),
      ahead.length > 0 ? `Its own view has converged, but the gossip on ${ahead.join(', ')} differs from it.` : value.explanation);
  });
}

/** @param {import('./gossip.js').ViewChange[]} changes @param {number} time @param {(time: number, node: string) => void} show */
function drawChanges(changes, time, show) {
  if (changes.length === 0) return [h('li', { class: 'quiet' }, 'No view has changed yet. Add a node, then step through its join here.')];
  return changes.map(({ at, node, text }) => h('li', { 'data-future': at > time, 'aria-current': at === time && 'step' },
    h('button', { type: 'button', title: 'Rewind to here', onclick: () => show(at, node) },
      h('time', {}, `${clockOf(at)}.${String(at % 1000).padStart(3, '0')}`), h('b', {}, `${node}:`), h('span', { class: text.includes(';') && 'news' }, text))));
}
