import { Histories } from './history.js';
import { earlierMoves, stepsOf } from './steps.js';

// The data of the Cluster view. The lab records it for a local cluster. On a node's own dashboard, the page records it.

/** @typedef {{ verdict: string, sentence: string, acknowledged: number, checked: number, lost: number, repeated: number }} Audit */
/** @typedef {{ at: number, acknowledged: number, waiting: number, medianMs?: number, maxMs?: number, audit?: Audit }} Second */
/**
 * @typedef {{ id: string, sentAt: string, answeredAt?: string, owner?: string,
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

  /** @param {import('./model.js').Model} model */
  constructor(model) { this.model = model; }

  get history() { return this.histories.of(this.model.region); }

  /** Moves from before the latest fault are not marked, because it did not cause them. @param {number} time */
  at(time) {
    const loss = this.steps.findLast(({ at, kind }) => at <= time && ['killed', 'stopping', 'paused', 'partitioned'].includes(kind));
    return this.history.at(time, loss?.at);
  }

  /** Takes the changes of the model. */
  update() {
    const { model } = this;
    if (model.scene !== this.#scene) [this.#scene, this.histories, this.seconds] = [model.scene, new Histories(), []];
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
    history.earlierMoves = earlierMoves(model.changes, model.region, history);
    this.steps = stepsOf(model.changes, history);
    this.seconds = model.rates.map(({ at, rate, underWay }) => ({ at, acknowledged: rate, waiting: underWay }));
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
