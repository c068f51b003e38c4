import { Faults } from './faults.js';
import { Follower } from './follow.js';
import { drawMoment } from './moment.js';
import { find, h, render } from './render.js';
import { drawRequests } from './requests.js';
import { Rewind } from './rewind.js';
import { drawLegend } from './ring.js';
import { drawSteps, isRepair } from './steps.js';

/** The drawing is sampled, so it shows a step's effect up to this many milliseconds later. */
const samplingLag = 3000;

/** The dashboard's first screen: the cluster, its traffic and its changes at one moment. */
export class ClusterView {
  #source;
  #faults;
  #follower;
  #rewind = new Rewind(() => this.draw());
  #scrolledTo = '';
  /** The inputs of the drawing, which is slow to repeat for a large cluster. @type {unknown[]} */
  #drawn = [];

  /** @param {import('./source.js').Source} source @param {import('./connection.js').Connection} connection */
  constructor(source, connection) {
    this.#source = source;
    this.#faults = new Faults(source, connection, () => this.#rewind.go(Infinity));
    this.#follower = new Follower(source, connection);
  }

  draw() {
    const [source, { time, isLive }] = [this.#source, this.#rewind];
    const moment = source.at(time);
    this.#faults.draw();
    this.#follower.draw(time);
    const select = this.#faults.isOffered ? (/** @type {string} */ node) => { this.#faults.selected = node; this.draw(); } : undefined;
    const options = { selected: select && this.#faults.selected, select, followed: this.#follower.shard, notes: this.#notes(moment) };
    const drawn = [moment, options.selected, options.followed, [...options.notes].join()];
    if (drawn.some((part, i) => part !== this.#drawn[i])) render(find('#ring'), [drawMoment(moment, options)]);
    this.#drawn = drawn;
    render(find('#legend'), [drawLegend(moment.shards, /** @type {Record<string, number>} */ (source.model.shardCounts).request)]);
    find('#screen').dataset.time = source.problem ? 'stale' : isLive ? 'live' : 'past';
    this.#drawAudit(time);
    drawRequests(source, time);
    this.#drawSteps(time);
    const faults = source.steps.filter(step => step.isFault && !isRepair(step)).map(step => step.at);
    render(find('#rewind'), [this.#rewind.draw(source.history.frames.map(frame => frame.at), faults, source.now)]);
  }

  /** @param {import('./history.js').Moment} moment */
  #notes({ owners, states }) {
    const [{ model }, { id, shard }] = [this.#source, this.#follower];
    const notes = new Map(this.#rewind.isLive ? [...model.clocks].map(([node, skew]) => [node, `clock ${skew}`]) : []);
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
    render(list, steps.length > 0 ? drawSteps(steps, time, history.frames[0]?.at ?? Infinity, show)
      : [h('li', { class: 'quiet' }, 'Nothing yet. If a node dies, this shows who noticed and where its shards went.')]);
    const newest = /** @type {HTMLElement | undefined} */ ([...list.querySelectorAll('li:not([data-future])')].at(-1));
    const position = `${newest?.offsetTop} ${newest?.textContent} ${list.clientHeight}`;
    if (!newest || position === this.#scrolledTo) return;
    this.#scrolledTo = position;
    list.scrollTop = Math.min(newest.offsetTop, Math.max(list.scrollTop, newest.offsetTop + newest.offsetHeight - list.clientHeight));
  }
}
