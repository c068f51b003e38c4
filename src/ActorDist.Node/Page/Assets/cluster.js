import { Faults } from './faults.js';
import { Follower } from './follow.js';
import { GossipRecord } from './gossip.js';
import { KeyLayer } from './key.js';
import { LayerTabs, nodesToAsk, showNewest } from './layers.js';
import { drawMembership } from './membership.js';
import { drawMoment, replicaIcon } from './moment.js';
import { worstSuspicion } from './phi.js';
import { find, h, render } from './render.js';
import { drawRequests } from './requests.js';
import { Rewind } from './rewind.js';
import { drawLegend, isAbsent } from './ring.js';
import { drawSteps, isRepair } from './steps.js';
import { baseOf } from './story.js';
import { whileShown } from './views.js';

/** @typedef {import('./history.js').Moment} Moment */

/** The drawing is sampled, so it shows a step's effect up to this many milliseconds later. */
const samplingLag = 3000;

/** The dashboard's first screen: the cluster, its traffic and its changes at one moment. */
export class ClusterView {
  #source;
  #faults;
  #follower;
  #rewind = new Rewind(() => this.draw());
  #tabs = new LayerTabs({ cluster: 'Shards', membership: 'Membership', key: 'Key' });
  #connection;
  #layers;
  /** The inputs of the drawing, which is slow to repeat for a large cluster. @type {unknown[]} */
  #drawn = [];

  /** @param {import('./source.js').Source} source @param {import('./connection.js').Connection} connection */
  constructor(source, connection) {
    this.#source = source;
    this.#connection = connection;
    this.#layers = this.#createLayers();
    this.#faults = new Faults(source, connection, () => this.#rewind.go(Infinity));
    this.#follower = new Follower(source, connection);
    addEventListener('hashchange', () => document.body.dataset.shows === 'cluster' && this.draw());
    whileShown(['cluster'], 100, async () => this.#pollLayer());
  }

  draw() {
    const source = this.#source;
    const { time, isLive } = this.#rewind;
    const moment = source.at(time);
    const showsShards = this.#tabs.current === 'cluster';
    // A node's own page can write only through that node, so the Key layer starts there.
    if (this.#tabs.current === 'key' && !source.model.processes) this.#faults.selected ||= this.#connection.node;
    this.#faults.draw();
    render(find('#layers'), [this.#tabs.draw(), drawReplicaCount(source.replicasAt(time), moment)]);
    for (const part of ['#follow', '#traffic']) find(part).hidden = !showsShards;
    for (const part of ['#layer-caption', '#layer-panel']) find(part).hidden = showsShards;
    if (showsShards) this.#drawShards(moment, time);
    else this.#drawLayer(moment, time);
    find('#screen').dataset.time = source.problem ? 'stale' : isLive ? 'live' : 'past';
    this.#drawSteps(time);
    const faults = source.steps.filter(step => step.isFault && !isRepair(step)).map(step => step.at);
    const stops = source.history.stops(this.#shownLayer?.times ?? []);
    render(find('#rewind'), [this.#rewind.draw(stops, faults, Math.max(source.now, stops.at(-1) ?? 0))]);
  }

  /** Undefined for the shards, which the source records. */
  get #shownLayer() { return { membership: this.#layers.gossip, key: this.#layers.key }[this.#tabs.current]; }

  #createLayers() {
    const { model } = this.#source;
    // The lab reaches both sides of a partition. Without it, the connected node asks its peers.
    const gossip = new GossipRecord((node, query) =>
      this.#connection.get(`${model.processes ? baseOf(model, node) : ''}/cluster/gossip?${query}`));
    return { scene: model.scene, gossip, key: new KeyLayer(model, this.#connection, () => this.#rewind.go(Infinity)) };
  }

  #pollLayer() {
    const { model, history: { last: { states } } } = this.#source;
    if (model.scene !== this.#layers.scene) this.#layers = this.#createLayers();
    const running = Object.keys(states).filter(name => !isAbsent(states[name]) && states[name] !== 'paused');
    this.#shownLayer?.poll(nodesToAsk(running, [this.#faults.selected]));
  }

  /** @param {string} node */
  #select = node => {
    this.#faults.selected = node;
    this.draw();
  };

  /** @param {Moment} moment @param {number} time */
  #drawShards(moment, time) {
    const source = this.#source;
    this.#follower.draw(time);
    const select = this.#faults.isOffered ? this.#select : undefined;
    const selected = select && this.#faults.selected;
    const options = { selected, select, followed: this.#follower.shard, notes: this.#notes(moment), replicas: source.replicasAt(time) };
    const drawn = [moment, selected, options.followed, [...options.notes].join(), options.replicas.join()];
    if (drawn.some((part, i) => part !== this.#drawn[i])) render(find('#ring'), [drawMoment(moment, options)]);
    this.#drawn = drawn;
    render(find('#legend'), [drawLegend(moment.shards, /** @type {Record<string, number>} */ (source.model.shardCounts).request)]);
    this.#drawAudit(time);
    drawRequests(source, time);
  }

  /** @param {Moment} moment @param {number} time */
  #drawLayer(moment, time) {
    const source = this.#source;
    const isKey = this.#tabs.current === 'key';
    /** @type {(at: number, node: string) => void} */
    const show = (at, node) => {
      this.#faults.selected = node;
      this.#rewind.go(at);
    };
    const options = { time, selected: this.#faults.selected, select: this.#select, replicas: source.replicasAt(time) };
    const { cards, legend, caption, panel } = isKey
      ? this.#layers.key.draw(moment.states, options)
      : drawMembership(this.#layers.gossip, moment.states, { ...options, start: source.history.start, show });
    const needsWarning = this.#faults.isOffered && source.model.features.includes('stops-minority');
    this.#drawn = [];
    render(find('#ring'), [drawMoment(moment, { ...options, cards })]);
    render(find('#legend'), [legend]);
    render(find('#layer-caption'), [...caption, needsWarning && drawMinorityWarning(cards.length)]);
    render(find('#layer-panel'), panel);
    if (!isKey) showNewest(find('#gossip'));
  }

  /** The present clock faults, and the phi of silent nodes from the reports that the page has anyway. */
  #liveNotes() {
    const { model } = this.#source;
    const notes = new Map([...model.clocks].map(([node, skew]) => [node, `clock ${skew}`]));
    const observers = [...model.nodes.values()].filter(node => node.fresh);
    const readings = observers.flatMap(node => node.report.peers).filter(peer => (peer.phi ?? null) !== null)
      .map(peer => ({ node: peer.node, phi: Number(peer.phi), isLate: peer.phi >= 1 || model.processes?.[peer.node] === 'paused' }));
    for (const name of model.nodes.keys()) {
      const phi = worstSuspicion(name, readings)?.phi;
      if (phi !== undefined) notes.set(name, phi > 99 ? 'phi > 99' : `phi ${phi.toFixed(1)}`);
    }
    return notes;
  }

  /** @param {Moment} moment */
  #notes({ owners, states }) {
    const { id, shard } = this.#follower;
    const notes = this.#rewind.isLive ? this.#liveNotes() : new Map();
    const owner = shard && owners[shard];
    if (owner) notes.set(owner, `${states[owner] === 'up' ? 'owns' : 'owned'} ${id.length > 21 ? `…${id.slice(-20)}` : id}`);
    return notes;
  }

  /** @param {number} time */
  #drawAudit(time) {
    const { isLab, traffic, seconds } = this.#source;
    const isLatest = time >= (seconds.at(-1)?.at ?? Infinity);
    const audit = isLatest ? traffic?.audit : seconds.findLast(({ at }) => at <= time)?.audit;
    const isFinal = isLatest && traffic?.state === 'ended';
    /** @type {(name: string, value: number | undefined, look?: string) => import('./render.js').Child} */
    const figure = (name, value, look) =>
      h('div', {}, h('dt', {}, name), h('dd', { class: look, 'data-figure': name }, value?.toLocaleString('en') ?? '–'));
    /** Zero is good news only after a check. @type {(name: string, value?: number) => import('./render.js').Child} */
    const failures = (name, value) =>
      figure(name, value || audit?.checked ? value : undefined, value ? 'violated' : audit?.verdict === 'held' ? 'held' : undefined);
    find('#audit').hidden = !isLab;
    render(find('#audit'), [
      h('dl', {}, figure('acknowledged', audit?.acknowledged), figure('audited', audit?.checked),
        failures('lost', audit?.lost), failures('executed twice', audit?.repeated)),
      h('p', {}, !audit ? 'Start traffic to add and remove servers. An auditor checks every reply.'
        : [h('b', { class: audit.verdict }, `${isFinal ? 'Final audit' : 'Audit'}: ${audit.verdict}. `), audit.sentence]),
    ]);
  }

  /** @param {number} time */
  #drawSteps(time) {
    const [{ steps, history }, list] = [this.#source, find('#steps')];
    const show = (/** @type {import('./steps.js').Step} */ { at, kind, isFault }) => {
      const changes = kind === 'moved' || kind === 'coordinator' ? history.moves.toReversed() : isFault ? history.frames : [];
      this.#rewind.go(changes.find(change => change.at >= at && change.at < at + samplingLag)?.at ?? at);
    };
    render(list, steps.length > 0 ? drawSteps(steps, time, history.start, show)
      : [h('li', { class: 'quiet' }, 'Nothing yet. If a node dies, this shows who noticed and where its shards went.')]);
    showNewest(list);
  }
}

/** @param {string[]} replicas @param {Moment} moment */
function drawReplicaCount(replicas, { states }) {
  const count = (/** @type {string[]} */ ...wanted) => replicas.filter(name => wanted.includes(states[name])).length;
  const upCount = count('up', 'leaving');
  const unknownCount = count('unknown');
  // A restarted replica votes before Akka admits it.
  const joiningCount = count('starting', 'joining', 'weaklyup');
  const lacksMajority = (upCount + joiningCount + unknownCount) * 2 <= replicas.length;
  const title = 'Only replicas store registers and count towards a majority. To make a node a replica, run: pbm replicas add';
  return replicas.length > 0 && h('span', { id: 'replicas', class: lacksMajority && 'state-bad', title },
    h('svg', { viewBox: '-9 -9 18 18', 'aria-hidden': 'true' }, h('path', { class: 'replica', d: replicaIcon })),
    `${upCount} of ${replicas.length} replicas up`, joiningCount > 0 && `, ${joiningCount} joining`,
    unknownCount > 0 && `, ${unknownCount} unknown`, lacksMajority && ': no majority');
}

/** @param {number} nodes */
function drawMinorityWarning(nodes) {
  return h('p', { id: 'minority-warning', class: 'quiet' },
    'In this cluster, the minority of a partition shuts down. To keep both sides running, use ',
    h('code', {}, `./scripts/cluster.sh down; ./scripts/cluster.sh up ${nodes} --profile stage`));
}
