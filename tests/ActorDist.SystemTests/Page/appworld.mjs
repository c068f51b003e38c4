// A model of an application's cluster under faults and traffic. It produces what the lab answers at /lab/history.

const tickMs = 1000;
const regions = ['cart', 'order'];

export class AppWorld {
  now = 1_800_000_000_000;
  states = {};
  links = {};
  owners = {};
  gone = new Set();
  /** The nodes whose build throws at the start. */
  broken = new Set();
  troubles = [];
  seconds = [];
  traffic = null;
  /** Whether the application answers wrongly although its cluster is whole. */
  isBuggy = false;
  #frames = [];
  #sentSeconds = 0;
  #state;

  constructor(seed, count) {
    this.#state = seed;
    for (let number = 1; number <= count; number++) this.states[`n${number}`] = 'up';
  }

  /** A whole number below the limit. */
  random(limit) {
    this.#state = (Math.imul(this.#state, 1103515245) + 12345) >>> 0;
    return (this.#state >>> 12) % limit;
  }

  pick(list) { return list[this.random(list.length)]; }

  nodesIn(...states) { return Object.keys(this.states).filter(node => states.includes(this.states[node])); }

  get living() { return Object.keys(this.states).filter(node => this.states[node] !== 'dead'); }

  get cutOff() { return this.living.filter(node => this.living.length > 1 && this.#cutsOf(node) === this.living.length - 1); }

  get isWhole() { return Object.values(this.states).every(state => state === 'up') && Object.keys(this.links).length === 0; }

  get lasting() { return this.troubles.filter(({ endedAt }) => endedAt === null); }

  get isSending() { return this.traffic?.state === 'running'; }

  press(label, node = this.pick(this.living)) {
    if (label === 'Kill' && node) this.states[node] = 'dead';
    if (label === 'Pause' && node) this.states[node] = 'paused';
    if (label === 'Partition' && node) this.#isolate(node);
    if (label === 'Heal' || label === 'Repair') this.links = {};
    if (label === 'Repair') this.#repair();
    if (label === 'Start traffic' && !this.isSending) this.#startTraffic();
    if (label === 'Stop traffic' && this.isSending) this.traffic = { ...this.traffic, state: 'ended' };
    if (label === 'Break a build' && node) this.broken.add(node);
    if (label === 'Rebuild') this.#rebuild();
    if (label === 'Bug' && node) this.#raise({ check: 'restarts', node, actor: '/user/job', exception: 'IOException: secret' });
    if (label === 'Wrong answers') this.isBuggy = true;
    if (label === 'Loss' && this.isSending && !this.lasting.some(({ problem }) => problem.check === 'lost')) this.#raise({ check: 'lost' });
  }

  /** Lets a second pass, and returns the lab's answer with the frames and seconds that are new. */
  tick() {
    this.now += tickMs;
    for (const node of Object.keys(this.states)) this.#advance(node);
    this.#end(({ check, node }) => check === 'restarts' && this.states[node] === 'dead');
    this.#end(({ check, node }) => check === 'crash' && this.states[node] === 'up');
    if (this.isSending) this.#send();
    const silent = this.nodesIn('paused', 'starting');
    const frame = { at: this.now, states: this.states, owners: this.owners, coordinators: [], links: this.links, silent };
    this.#frames.push(structuredClone({ ...frame, goneShards: [...this.gone] }));
    const seconds = this.seconds.slice(this.#sentSeconds);
    this.#sentSeconds = this.seconds.length;
    return { ...this.history(), frames: this.#frames.slice(-1), seconds };
  }

  /** The answer to a page that has just been opened. */
  history() {
    const { now, seconds, traffic, troubles } = this;
    return { now, frames: this.#frames, seconds, steps: [], traffic, troubles: structuredClone(troubles), code: { app: { name: 'Shop' } } };
  }

  #cutsOf(node) { return this.living.filter(other => this.links[`${node}>${other}`] === 'cut').length; }

  #isolate(node) {
    for (const other of this.living.filter(each => each !== node)) {
      this.links[`${node}>${other}`] = 'cut';
      this.links[`${other}>${node}`] = 'cut';
    }
  }

  #repair() {
    for (const node of this.nodesIn('paused')) this.states[node] = 'up';
    for (const node of this.nodesIn('dead', 'down')) this.states[node] = 'starting';
  }

  #rebuild() {
    this.broken.clear();
    this.isBuggy = false;
    this.#end(({ check }) => check === 'restarts');
    this.press('Repair');
  }

  #startTraffic() {
    this.#end(({ check }) => check === 'lost');
    this.traffic = { state: 'running', rate: 10, audit: { verdict: 'unknown', sentence: 'Requests failed.' }, answers: { claim: 'All.' } };
  }

  #advance(node) {
    const state = this.states[node];
    if (this.random(3) > 0) return;
    const isCutOff = this.cutOff.includes(node);
    if (state === 'down') this.states[node] = 'dead';
    if (state === 'unreachable') this.states[node] = isCutOff ? 'down' : 'up';
    if (state === 'up' && isCutOff) this.states[node] = 'unreachable';
    if (state === 'starting' && !isCutOff) this.#finishStart(node);
  }

  #finishStart(node) {
    if (this.broken.has(node)) {
      this.states[node] = 'dead';
      this.#end(problem => problem.check === 'crash' && problem.node === node);
      this.#raise({ check: 'crash', node, exception: 'System.IO.IOException: secret' });
      return;
    }
    this.states[node] = 'up';
    for (const [shard, owner] of Object.entries(this.owners)) if (owner === node) this.gone.add(shard);
  }

  #send() {
    const up = this.nodesIn('up');
    const shard = `${this.pick(regions)}/${this.random(6)}`;
    if (up.length > 0 && (this.gone.delete(shard) || !up.includes(this.owners[shard]))) this.owners[shard] = this.pick(up);
    const works = up.length * 2 > Object.keys(this.states).length && !this.isBuggy;
    const counts = { acknowledged: works ? 10 : 0, failed: works || this.isBuggy ? 0 : 10, wrong: this.isBuggy ? 10 : 0 };
    this.seconds = [...this.seconds, { at: this.now, waiting: 0, ...counts }];
  }

  #raise(details) {
    const problem = { node: '', actor: '', since: new Date(this.now).toISOString(), message: 'It failed.', remedy: '', ...details };
    // The next tick is the first that can show it.
    const at = problem.check === 'crash' ? this.now : this.now + tickMs;
    this.troubles.push({ at, endedAt: null, problem, firstMessage: problem.message, story: [] });
  }

  #end(isOver) {
    for (const trouble of this.lasting) if (isOver(trouble.problem)) trouble.endedAt = Math.max(trouble.at, this.#nextFrameAt());
  }

  #nextFrameAt() { return (this.#frames.at(-1)?.at ?? this.now) + tickMs; }
}
