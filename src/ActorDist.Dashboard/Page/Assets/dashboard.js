import { seconds, setText } from './dom.js';
import { GossipRecord } from './gossip.js';
import { Histories } from './history.js';
import { LayerTabs, nodesToAsk, showNewest } from './layers.js';
import { drawMembership } from './membership.js';
import { byName, Model } from './model.js';
import { drawMoment } from './moment.js';
import { drawOutage, drawProblems } from './problems.js';
import { find, h, render } from './render.js';
import { clockOf, Rewind } from './rewind.js';
import { drawLegend } from './ring.js';
import { drawShards } from './shards.js';

// The read-only dashboard of an application's cluster. All URLs are relative, so it works under any path prefix.

/** @typedef {import('./render.js').Child} Child */
/** @typedef {{ node: string, status: string, roles: string[], appVersion: string, isReachable: boolean, isLeader: boolean }} Member */
/** @typedef {{ type: string, shard: string, entities: number }} Shard */
/**
 * @typedef {{ node: string, isIndirect: boolean, memoryBytes: number, uptimeSeconds: number, regions: string[], shards: Shard[],
 *   singletons: { path: string, isRunning: boolean }[] }} Report
 */
/** @typedef {{ system: string, selfNode: string, pbm: string | null, members: Member[], nodes: { report: Report }[] }} Overview */

const pollInterval = 1000;
const gossipInterval = 200;
const keptMoves = 200;
const model = new Model();
const histories = new Histories();
const rewind = new Rewind(drawPicture);
/** The region in the drawing, or '' while there is none. */
let shownRegion = '';
const tabs = new LayerTabs({ cluster: 'Shards', membership: 'Membership' });
const gossip = new GossipRecord((_, query) => fetch(`gossip?${query}`, { signal: AbortSignal.timeout(5000), redirect: 'manual' }));
/** The member whose view is listed. */
let selected = '';
let leader = '';
/** The application's own address of the dashboard, if it has redirected this page to a private port. */
let entryUrl = '';
/** @type {{ node: string, at: number } | undefined} */
let lastAnswer;

poll();
addEventListener('hashchange', drawPicture);
setInterval(pollGossip, gossipInterval);

function pollGossip() {
  if (document.hidden || tabs.current !== 'membership' || !selected) return;
  // A node that has not joined is not in the member list, but it can report that. Silent members would use up the browser's connections.
  const reporting = [...model.nodes.values()].filter(node => node.fresh && !node.report.isIndirect).map(node => node.name);
  gossip.poll(nodesToAsk([selected, ...reporting], [selected, leader]));
  drawPicture();
}

async function poll() {
  for (;;) {
    const overview = document.hidden ? null : await load();
    if (overview) draw(overview);
    await new Promise(done => setTimeout(done, pollInterval));
  }
}

/** @returns {Promise<Overview | null>} null after a failure, which the page then shows */
async function load() {
  let overview = null;
  let failure = '';
  try {
    const reply = await fetch('overview', { signal: AbortSignal.timeout(5000), redirect: 'manual' });
    entryUrl = reply.headers.get('Dashboard-Entry') ?? '';
    if (reply.ok) overview = await reply.json();
    else if (reply.status === 401 || reply.type === 'opaqueredirect') failure = 'Reload the page to sign in.';
    else failure = `Status ${reply.status}. ${(await reply.text()).slice(0, 300)}`;
  } catch (error) {
    failure = `${lastAnswer?.node ?? 'The member'} does not answer. The page reconnects by itself.`;
    const isRefused = error instanceof TypeError;
    if (isRefused && entryUrl) await enterAgain();
  }
  if (overview) lastAnswer = { node: overview.selfNode, at: Date.now() };
  else drawLoss(failure);
  find('#connection').dataset.state = overview ? 'here' : 'lost';
  setText(find('#connection'), overview ? `Connected to ${overview.selfNode}.` : 'Not up to date.');
  return overview;
}

/** A restarted member has another private port, and only the application's own address redirects to it. */
async function enterAgain() {
  // A HEAD request is not redirected. Its answer cannot be read from here, but it shows that the application listens again.
  const reply = await fetch(entryUrl, { method: 'HEAD', mode: 'no-cors', signal: AbortSignal.timeout(2000) }).catch(() => null);
  if (reply) location.replace(entryUrl + location.hash);
}

/** @param {string} failure */
function drawLoss(failure) {
  drawOutage(`Not up to date. ${failure}`, lastAnswer ? `The rest of the page shows the cluster at ${clockOf(lastAnswer.at)}.` : '');
  render(find('#story'), [h('p', { 'data-look': 'unknown' }, 'The state of the members is unknown.')]);
}

/** @param {Overview} overview */
function draw(overview) {
  model.takeStates(new Map(overview.members.map(({ node, status, isReachable }) =>
    [node, isReachable || status === 'Down' ? status.toLowerCase() : 'unreachable'])));
  model.takeOverview({ ...overview, shardCounts: {}, features: [], doors: [] }, performance.now());
  const reports = overview.nodes.map(({ report }) => report).filter(({ node }) => model.nodes.get(node).fresh);
  const silent = overview.members.map(({ node }) => node).filter(node => !model.nodes.get(node)?.fresh);
  setText(find('h1'), document.title = `${overview.system} – cluster dashboard`);
  render(find('#pbm'), overview.pbm ? ['On this member\'s machine: ', h('code', {}, `pbm ${overview.pbm} cluster show`)] : []);
  for (const region of reports.flatMap(report => report.regions)) histories.of(region);
  selected ||= overview.selfNode;
  leader = overview.members.find(member => member.isLeader)?.node ?? '';
  shownRegion ||= regionNames()[0] ?? '';
  histories.of(shownRegion);
  for (const [region, history] of histories) history.observe(model, region);
  drawPicture();
  const shards = [...histories.values()].flatMap(history => history.at().shards);
  drawProblems(overview, silent, shards.filter(shard => shard.look === 'orphan').length);
  drawSummary(overview.members, silent, reports);
  drawMembers(overview.members, reports);
  drawSingletons(reports);
  drawRegions(reports, silent);
  drawMoves();
}

function regionNames() { return [...histories.keys()].filter(Boolean).sort(byName); }

function drawPicture() {
  const history = histories.of(shownRegion);
  const moment = history.at(rewind.time);
  const isMembership = tabs.current === 'membership';
  render(find('#layers'), [tabs.draw()]);
  find('#layer-caption').hidden = !isMembership;
  find('#layer-panel').hidden = !isMembership;
  if (isMembership) drawMembershipLayer(moment, history.start);
  else drawShardLayer(moment);
  render(find('#rewind'), [rewind.draw(history.stops(isMembership ? gossip.times : []), [], Date.now())]);
}

/** @param {import('./history.js').Moment} moment @param {number} start */
function drawMembershipLayer(moment, start) {
  /** @type {(time: number, node: string) => void} */
  const show = (time, node) => {
    selected = node;
    rewind.go(time);
  };
  const { cards, legend, caption, panel } = drawMembership(gossip, moment.states, { time: rewind.time, start, selected, show });
  render(find('#ring'), [drawMoment(moment, { cards, selected, select: node => show(rewind.time, node) })]);
  render(find('#legend'), [legend]);
  render(find('#layer-caption'), caption);
  render(find('#layer-panel'), panel);
  showNewest(find('#gossip'));
}

/** @param {import('./history.js').Moment} moment */
function drawShardLayer(moment) {
  const onchange = (/** @type {Event} */ event) => {
    shownRegion = /** @type {HTMLSelectElement} */ (event.target).value;
    drawPicture();
  };
  const options = regionNames().map(region => h('option', { value: region }, region));
  render(find('#ring'), [drawMoment(moment)]);
  render(find('#legend'), !shownRegion ? []
    : [h('label', {}, 'Region ', h('select', { value: shownRegion, onchange }, options)), drawLegend(moment.shards)]);
}

/** @param {Member[]} members @param {string[]} silent @param {Report[]} reports */
function drawSummary(members, silent, reports) {
  /** @type {(look: string, text: string) => Child} */
  const line = (look, text) => h('p', { 'data-look': look }, text);
  const unreachable = members.filter(member => !member.isReachable).map(({ node }) => node);
  const indirect = reports.filter(report => report.isIndirect).map(({ node }) => node);
  const healthy = members.filter(member => member.isReachable && member.status === 'Up').length;
  render(find('#story'), [
    members.length === 0 ? line('warn', 'This node is not a member of a cluster.')
      : line(healthy === members.length ? 'good' : 'warn', `${healthy} of ${members.length} members are up and reachable.`),
    unreachable.length > 0 && line('bad', `Unreachable: ${unreachable.join(', ')}.`),
    silent.length > 0 && line('warn', `No recent report from ${silent.join(', ')}.`),
    indirect.length > 0 && h('div', { class: 'hint' }, `Phi, memory and uptime need AddClusterDashboard on ${indirect.join(', ')}.`),
  ]);
}

/** @param {Member[]} members @param {Report[]} reports */
function drawMembers(members, reports) {
  const rows = members.map(({ node, status, roles, appVersion, isReachable, isLeader }) => {
    const report = reports.find(each => each.node === node);
    const look = !isReachable || status === 'Down' ? 'bad' : status === 'Up' ? 'good' : 'warn';
    const state = [status.toLowerCase(), !isReachable && 'unreachable', isLeader && 'leader'].filter(Boolean).join(', ');
    return [
      node, h('span', { class: `state-${look}` }, state), roles.join(', '), appVersion,
      ...report ? [`${report.shards.length}`, `${entitiesIn(report.shards)}`] : ['?', '?'],
      ...report && !report.isIndirect ? [`${Math.round(report.memoryBytes / 2 ** 20)} MiB`, seconds(report.uptimeSeconds)] : ['?', '?'],
    ];
  });
  drawTable('#members', ['Member', 'State', 'Roles', 'Version', 'Shards', 'Entities', 'Memory', 'Uptime'], rows, 'No members.');
}

/** @param {Report[]} reports */
function drawSingletons(reports) {
  const all = reports.flatMap(({ node, singletons }) => singletons.map(singleton => ({ node, ...singleton })));
  const rows = [...new Set(all.map(({ path }) => path))].sort(byName).map(path => {
    const hosts = all.filter(each => each.path === path && each.isRunning).map(({ node }) => node);
    return [path, h('span', { class: hosts.length !== 1 && 'state-warn' }, hosts.join(', ') || 'no instance found')];
  });
  drawTable('#singletons', ['Manager', 'Runs on'], rows, 'No singletons found.');
}

/** @param {Report[]} reports @param {string[]} silent */
function drawRegions(reports, silent) {
  const types = [...new Set(reports.flatMap(report => report.regions))].sort(byName);
  setText(find('#regions-note'), silent.length > 0 ? `Shards on ${silent.join(', ')} are missing here.`
    : types.length === 0 ? 'No shard regions found.' : 'A shard appears when it gets its first message.');
  render(find('#regions'), types.map(type => {
    const shards = reports.flatMap(report => report.shards.filter(shard => shard.type === type));
    const moment = histories.of(type).at();
    const isHost = (/** @type {string} */ node) => model.nodes.get(node)?.report?.regions.includes(type);
    const states = Object.fromEntries(Object.entries(moment.states).filter(([node]) => isHost(node)));
    return h('div', {}, h('h3', {}, `${type}: ${new Set(shards.map(({ shard }) => shard)).size} shards, ${entitiesIn(shards)} entities`),
      drawShards(type, { ...moment, states }));
  }));
}

function drawMoves() {
  const moves = [...histories].flatMap(([region, history]) => history.moves.map(move => ({ region, ...move })))
    .sort((a, b) => b.at - a.at).slice(0, keptMoves)
    .map(({ at, region, shard, from, to }) => [clockOf(at), `${region}/${shard}`, from, to]);
  drawTable('#moves', ['Seen at', 'Shard', 'From', 'To'], moves, 'No shard has moved since this page was opened.');
}

/** @param {string} selector @param {string[]} columns @param {Child[][]} rows @param {string} ifEmpty */
function drawTable(selector, columns, rows, ifEmpty) {
  render(find(selector), [rows.length === 0 ? h('p', { class: 'quiet' }, ifEmpty) : h('table', {},
    h('thead', {}, h('tr', {}, columns.map(name => h('th', { scope: 'col' }, name)))),
    h('tbody', {}, rows.map(cells => h('tr', {}, cells.map(cell => h('td', {}, cell))))))]);
}

/** @param {Shard[]} shards */
function entitiesIn(shards) { return shards.reduce((sum, shard) => sum + shard.entities, 0); }
