import { request } from './access.js';
import { Histories } from './history.js';
import { Run } from './run.js';
import { earlierMoves, markFirstSigns } from './steps.js';
import { storedWrites, storeWrites } from './writes.js';

// The data of the Cluster view. The lab records it for a local cluster. On a node's own dashboard, the page records it.

const pollInterval = 400;

export class Source extends Run {
  #isLabSilent = false;
  /** Identifies the cluster, which the tour or a `down` and `up` may replace. @type {unknown} */
  #scene;
  #connection;
  /** The model's count of changes that the steps cover. */
  #changes = 0;
  #isLoadingSteps = false;

  /** @param {import('./model.js').Model} model @param {import('./connection.js').Connection} connection */
  constructor(model, connection) {
    super();
    this.model = model;
    this.#connection = connection;
    this.writes = storedWrites(this.#scene);
    addEventListener('pagehide', () => storeWrites(this.#scene, this.writes));
  }

  /** Why the data is not up to date, or ''. */
  get problem() {
    const { isUnanswered, isLost, node } = this.#connection;
    if (this.#isLabSilent) return 'Not up to date: the lab does not answer. Start the cluster again with its up command.';
    if (this.isLab) return '';
    // The tour's host outlives its nodes.
    if (this.model.processes) return isUnanswered ? 'Not up to date: the tour does not answer. Check that it is still running.' : '';
    return isUnanswered || isLost ? `Not up to date: ${node || 'the node'} does not answer. The page reconnects by itself.` : '';
  }

  /** Takes the changes of the model. */
  update() {
    const { model } = this;
    if (model.scene !== this.#scene) {
      this.#scene = model.scene;
      this.histories = new Histories();
      this.seconds = [];
      this.steps = [];
      this.writes = storedWrites(this.#scene);
      this.attempts = [];
      this.groups = [];
      this.replicaSets = [];
    }
    this.shardCount = /** @type {Record<string, number>} */ (model.shardCounts).request ?? this.shardCount;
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
      const knownEpoch = this.replicaSets.at(-1)?.epoch ?? 0;
      // The first set has been in force since the bootstrap.
      if (epoch > knownEpoch) this.replicaSets.push({ at: epoch === 1 ? 0 : Date.now(), epoch, names });
    }
  }

  /** Asks the node for its timeline if there are new events. After a failure, the next update asks again. */
  async #loadSteps() {
    const { changes, features } = this.model;
    const isNeeded = changes !== this.#changes && ['cluster', 'data'].includes(document.body.dataset.shows ?? '');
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
      const url = `/lab/history?frames=${history.last.at}&seconds=${this.seconds.at(-1)?.at ?? 0}&groups=${this.groups.at(-1)?.at ?? 0}`;
      const body = await request(url, { signal: AbortSignal.timeout(5000) }).then(reply => reply.json()).catch(() => null);
      this.#isLabSilent = !body?.frames;
      if (!this.#isLabSilent && history === this.history) this.take(body);
    }
  }
}
