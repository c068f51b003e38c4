import { Histories } from './history.js';
import { earlierMoves, markFirstSigns } from './steps.js';

// The data of the Cluster view. The lab records it for a local cluster. On a node's own dashboard, the page records it.

/** @typedef {{ verdict: string, sentence: string, acknowledged: number, checked: number, lost: number, repeated: number }} Audit */
/** @typedef {{ at: number, acknowledged: number, waiting: number, medianMs?: number, maxMs?: number, audit?: Audit }} Second */
/**
 * @typedef {{ id: string, sentAt: string, answeredAt?: string, owner?: string, bypassedOwner?: boolean,
 *   attempts: { at: string, via: string, outcome: string }[] }} TrafficRequest
 */
/** @typedef {{ state: string, rate: number, audit: Audit, requests: TrafficRequest[] }} Traffic */

const pollInterval = 400;
const keptSeconds = 3600;

export class Source {
  histories = new Histories();
  /** @type {import('./steps.js').Step[]} */
  steps = [];
  /** @type {Second[]} */
  seconds = [];
  /** @type {Traffic | null} */
  traffic = null;
  /** The time of the newest data. */
  now = Date.now();
  /** Why the data is not up to date, or ''. */
  problem = '';
  isLab = false;
  /** Identifies the cluster, which the tour or a `down` and `up` may replace. @type {unknown} */
  #scene;
  #connection;
  /** The model's count of changes that the steps cover. */
  #changes = 0;
  #isLoadingSteps = false;
  /** @type {{ at: number, epoch: number, names: string[] }[]} */
  #replicaSets = [];

  /** @param {import('./model.js').Model} model @param {import('./connection.js').Connection} connection */
  constructor(model, connection) {
    this.model = model;
    this.#connection = connection;
  }

  get history() { return this.histories.of(this.model.region); }

  /** Moves from before the latest fault are not marked, because it did not cause them. @param {number} time */
  at(time) {
    const loss = this.steps.findLast(({ at, kind }) => at <= time && ['killed', 'stopping', 'paused', 'partitioned'].includes(kind));
    return this.history.at(time, loss?.at);
  }

  /** The replicas at a time, or none if they are not known. @param {number} time */
  replicasAt(time) { return this.#replicaSets.findLast(({ at }) => at <= time)?.names ?? []; }

  /** Takes the changes of the model. */
  update() {
    const { model } = this;
    if (model.scene !== this.#scene) {
      this.#scene = model.scene;
      this.histories = new Histories();
      this.seconds = [];
      this.steps = [];
      this.#replicaSets = [];
    }
    this.#recordReplicas();
    if (!this.isLab && model.features.includes('lab')) {
      this.isLab = true;
      this.#poll();
    }
    const { history } = this;
    if (!model.doors) return;
    for (const key of model.owners.keys()) this.histories.of(key.split('/')[0]);
    for (const [region, each] of this.histories) if (each !== history || !this.isLab) each.observe(model, region);
    if (this.isLab) return;
    this.now = Date.now();
    history.earlierMoves = earlierMoves(this.steps, history);
    this.#loadSteps();
    this.seconds = model.rates.map(({ at, rate, underWay }) => ({ at, acknowledged: rate, waiting: underWay }));
  }

  #recordReplicas() {
    const reports = [...this.model.nodes.values()].flatMap(node => node.report ?? []);
    for (const { replicasEpoch: epoch, replicas: names } of reports) {
      const knownEpoch = this.#replicaSets.at(-1)?.epoch ?? 0;
      // The first set has been in force since the bootstrap.
      if (epoch > knownEpoch) this.#replicaSets.push({ at: epoch === 1 ? 0 : Date.now(), epoch, names });
    }
  }

  /** Asks the node for its timeline if there are new events. After a failure, the next update asks again. */
  async #loadSteps() {
    const { changes, features } = this.model;
    const isNeeded = changes !== this.#changes && ['cluster', 'shards'].includes(document.body.dataset.shows ?? '');
    if (!isNeeded || this.#isLoadingSteps || !features.includes('timeline')) return;
    this.#isLoadingSteps = true;
    const body = await this.#connection.get('/cluster/timeline').then(reply => reply.json()).catch(() => null);
    this.#isLoadingSteps = false;
    if (!body?.steps) return;
    this.#changes = changes;
    this.steps = markFirstSigns(body.steps);
  }

  async #poll() {
    for (;; await new Promise(done => setTimeout(done, pollInterval))) {
      if (document.hidden) continue;
      const { history } = this;
      const url = `/lab/history?frames=${history.last.at}&seconds=${this.seconds.at(-1)?.at ?? 0}`;
      const body = await fetch(url, { signal: AbortSignal.timeout(5000) }).then(reply => reply.json()).catch(() => null);
      this.problem = body?.frames ? '' : 'Not up to date: the lab does not answer. Start the cluster again with its up command.';
      if (this.problem || history !== this.history) continue;
      for (const frame of body.frames) history.add(frame);
      this.seconds = [...this.seconds, ...body.seconds].slice(-keptSeconds);
      [this.now, this.steps, this.traffic] = [body.now, body.steps, body.traffic];
    }
  }
}
