import { NodePoller, Observations } from './observations.js';

// The data of the Membership layer: each node's own views and silences, as the node recorded them, and samples of its failure detector.

/** @typedef {{ node: string, status: string, isReachable: boolean, hasSeen: boolean }} GossipMember */
/** @typedef {{ at: number, leader: string, members: GossipMember[], isConverged: boolean, explanation: string }} View */
/** @typedef {{ node: string, phi: number, silentMs: number, isLate: boolean }} Heartbeat */
/** @typedef {{ node: string, since: number, until: number, curve: { silentMs: number, phi: number }[] }} ReportedSilence */
/**
 * @typedef {{ node: string, now: number, views: View[], phiThreshold: number, heartbeats: Heartbeat[],
 *   silences?: ReportedSilence[] }} GossipReport
 */
/** @typedef {ReportedSilence & { id: string, observer: string, threshold: number }} Silence On the page's clock. */
/** @typedef {Heartbeat & { observer: string, threshold: number }} Suspicion */
/** @typedef {{ at: number, node: string, text: string, joining?: string }} ViewChange `joining` is a node that is new in the view. */

const calmInterval = 700;
/** After the acceptable heartbeat pause, phi reaches its threshold in about half a second. */
const risingInterval = 100;
/** A cluster that tolerates a longer silence is not polled quickly for all of it. */
const longestRise = 8000;
const keptSilences = 500;

export class GossipRecord {
  /** @type {Observations<View>} */
  views = new Observations();
  /** @type {Observations<Suspicion[]>} */
  detectors = new Observations();
  /** @type {Silence[]} */
  silences = [];
  #poller = new NodePoller();
  #risingAt = -Infinity;
  #request;

  /** @param {(node: string, query: URLSearchParams) => Promise<Response>} request */
  constructor(request) { this.#request = request; }

  /** The times of all changes. */
  get times() { return [...this.views.times, ...this.detectors.times]; }

  /** Call it often while the layer is visible. @param {string[]} nodes */
  poll(nodes) {
    const isRising = Date.now() - this.#risingAt < calmInterval;
    this.#poller.poll(nodes, isRising ? risingInterval : calmInterval, node => this.#ask(node));
  }

  /** Asks each node once. @param {string[]} nodes */
  refresh(nodes) { return Promise.all(nodes.map(node => this.#ask(node))); }

  /** The last changes of all nodes' views, in order. @param {number} since @param {number} count @returns {ViewChange[]} */
  changes(since, count) {
    const pairs = [...this.views.spans].flatMap(([node, spans]) =>
      spans.slice(1).map(({ at, value }, i) => ({ at, node, before: spans[i].value, after: value })));
    return pairs.filter(({ at }) => at >= since).sort((a, b) => a.at - b.at).slice(-count)
      .map(({ at, node, before, after }) => ({ at, node, text: describeChange(before, after), joining: newcomerOf(before, after) }));
  }

  /** @param {string} node */
  async #ask(node) {
    // The last known view is requested again. If it comes back, the node had it until the next one.
    const after = (this.views.last(node)?.value.at ?? 1) - 1;
    const sentAt = Date.now();
    /** Without an answer, the node's last view turns stale. @type {GossipReport | undefined} */
    const report = await this.#request(node, new URLSearchParams({ node, after: String(after) }))
      .then(reply => reply.json()).then(body => body.report, () => undefined);
    if (!report) return;

    // The node answered between the request and the reply. If its clock disagrees, its times are shifted.
    const now = Math.min(Math.max(report.now, sentAt), Date.now());
    this.take(node, report, now);
  }

  /** @param {string} node @param {GossipReport} report @param {number} now the time of the report on the page's clock */
  take(node, report, now) {
    const shift = now - report.now;
    report.views.forEach((view, i) => this.views.add(node, view, view.at + shift, (report.views[i + 1]?.at ?? report.now) + shift));
    const suspicions = report.heartbeats.map(heartbeat => suspicionOf(node, heartbeat, report.phiThreshold));
    this.detectors.add(node, suspicions, now);
    const silences = (report.silences ?? []).map(each => ({
      ...each, id: `${node} ${each.node} ${each.since}`, observer: node, threshold: report.phiThreshold,
      since: each.since + shift, until: each.until + shift,
    }));
    this.silences = [...this.silences.filter(old => !silences.some(({ id }) => id === old.id)), ...silences].slice(-keptSilences);
    if (suspicions.some(({ silentMs }) => silentMs > 0 && silentMs < longestRise)) this.#risingAt = Date.now();
  }
}

/**
 * Keeps the length of a silence only while phi rises, so that a steady state adds no samples.
 * @param {string} observer @param {Heartbeat} heartbeat @param {number} threshold @returns {Suspicion}
 */
function suspicionOf(observer, heartbeat, threshold) {
  const phi = Math.min(Math.floor(heartbeat.phi * 10) / 10, threshold);
  const isLate = heartbeat.isLate || phi >= 1;
  return { observer, node: heartbeat.node, threshold, phi, isLate, silentMs: isLate && phi < threshold ? heartbeat.silentMs : 0 };
}

/** @param {View} before @param {View} after */
function newcomerOf(before, after) {
  const isJoining = (/** @type {GossipMember} */ member) => member.status === 'Joining';
  const known = before.members.filter(isJoining).map(({ node }) => node);
  return after.members.find(member => isJoining(member) && !known.includes(member.node))?.node;
}

/** @param {View} before @param {View} after */
function describeChange(before, after) {
  if (after.members.length === 0) return 'is in no cluster';
  const seenBy = after.members.filter(member => member.hasSeen).map(member => member.node);
  const progress = after.isConverged ? 'converged' : `seen by ${seenBy.join(', ')}`;
  if (before.members.length === 0) return `gets its first gossip; ${progress}`;

  const news = [];
  const earlier = new Map(before.members.map(member => [member.node, member]));
  for (const { node, status, isReachable } of after.members) {
    if (status !== earlier.get(node)?.status) news.push(`${node} is ${status}`);
    if (isReachable !== (earlier.get(node)?.isReachable ?? true)) news.push(`${node} is ${isReachable ? 'reachable' : 'unreachable'}`);
    earlier.delete(node);
  }
  for (const node of earlier.keys()) news.push(`${node} is removed`);
  if (after.leader && after.leader !== before.leader) news.push(`${after.leader} is the leader`);
  return [...news, progress].join('; ');
}
