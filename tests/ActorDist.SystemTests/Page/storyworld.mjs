// A model of a local cluster, its cloud and the lab's recorder. It knows the truth that a caption must agree with, and it takes its time:
// failovers, joins and deletions happen at random ticks, so that presses and faults overlap with them.

const shardCount = 10;
const fullSize = 6;
const tickMs = 100;

export class World {
  now = 1000;
  /** The state of each node, as the lab reports it. */
  states = {};
  /** The shard coordinator's allocation. */
  owners = {};
  links = {};
  /** The cloud's deletions. Unlike the real ledger, each has the request ID that caused it. */
  ledger = [];
  attempts = [];
  press = null;
  #random;
  #servers = [];
  #created = 0;
  #desired = 0;
  /** The request ID behind each deletion that the cloud has yet to make. */
  #causes = [];
  #executed = new Set();
  #frames = [];
  #groups = [];
  #ids = 0;
  /** The requests and presses in progress, as generators that advance with each tick. */
  #tasks = [];

  /** `random(n)` returns an integer below n. */
  constructor(random, nodes, replicas) {
    this.#random = random;
    this.names = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
    this.replicas = this.names.slice(0, replicas);
    for (const name of this.names) this.states[name] = 'up';
    for (let shard = 0; shard < shardCount; shard++) this.owners[shard] = this.names[shard % nodes];
    this.#record();
  }

  /** A largest fully connected group of running nodes that has a majority of the replicas, or none. */
  get majority() {
    const running = this.names.filter(name => this.#runs(name));
    const groups = Array.from({ length: 2 ** running.length }, (_, bits) => running.filter((_, i) => bits & (1 << i)));
    const hasQuorum = group => group.filter(name => this.replicas.includes(name)).length * 2 > this.replicas.length;
    const isConnected = group => group.every(a => group.every(b => this.links[`${a}>${b}`] !== 'cut'));
    return groups.filter(hasQuorum).filter(isConnected).sort((a, b) => b.length - a.length)[0] ?? [];
  }

  pick(list) { return list[this.#random(list.length)]; }

  shardOf(id) { return String(Number(id.split('-')[1]) * 7 % shardCount); }

  /** The answer of /lab/history to a tab that has the frames and groups up to these times. */
  history(frame = 0, group = 0) {
    return structuredClone({
      now: this.now, seconds: [], steps: [], traffic: null, attempts: this.attempts, press: this.press,
      frames: this.#frames.filter(({ at }) => at > frame), groups: this.#groups.filter(({ at }) => at > group),
      replicaSets: [{ at: 0, epoch: 1, names: this.replicas }],
    });
  }

  /** Presses a button of the page, by its label. */
  push(label) {
    const latest = this.attempts.at(-1);
    const original = latest?.original ?? latest?.id;
    const actions = {
      'Remove two': () => this.#begin('remove', this.#removeTwo()),
      'Kill its owner': () => this.kill(this.owners[latest.shard]),
      'Retry': () => this.#begin('retry', this.#send(latest.id, latest.change, latest.original)),
      'Retry with a new ID': () => this.#begin('new-id', this.#send(this.#newId(), latest.change, original)),
      'Heal': () => { this.links = {}; },
      'Repair': () => this.#repair(),
    };
    actions[label]();
  }

  /** A request from pbm. Some repeat an earlier ID. */
  submit() {
    const earlier = this.#random(3) === 0 ? this.pick(this.attempts) : undefined;
    this.#tasks.push(this.#send(earlier?.id ?? this.#newId(), earlier?.change ?? this.pick([-3, -2, -1, 2]), earlier?.original));
  }

  kill(node) { this.states[node] = 'dead'; }

  pause(node) { if (this.#runs(node)) this.states[node] = 'paused'; }

  breakLinks(side, others, rule) {
    for (const a of side) {
      for (const b of others.filter(name => !side.includes(name))) Object.assign(this.links, { [`${a}>${b}`]: rule, [`${b}>${a}`]: rule });
    }
  }

  tick() {
    this.now += tickMs;
    const { majority } = this;
    for (const name of this.names) if (this.#random(3) === 0) this.#moveOn(name, majority);
    if (majority.length > 0 && this.#random(3) === 0) this.#allocate(majority);
    if (majority.length > 0 && this.#random(3) === 0) this.#converge();
    // The cloud's changes and the requests of one tick have different times.
    this.now++;
    this.#tasks = this.#tasks.filter(task => {
      this.now++;
      return !task.next().done;
    });
    this.#record();
  }

  #runs(name) { return !['dead', 'paused'].includes(this.states[name]); }

  #newId() { return `remove-${++this.#ids}`; }

  #repair() {
    this.links = {};
    for (const name of this.names) this.states[name] = { dead: 'starting', paused: 'unreachable' }[this.states[name]] ?? this.states[name];
  }

  #moveOn(name, majority) {
    const losing = { up: 'unreachable', unreachable: 'awaiting-majority', starting: 'awaiting-majority' };
    const winning = { unreachable: 'up', starting: 'awaiting-links', 'awaiting-majority': 'joining', 'awaiting-links': 'joining' };
    const changes = majority.includes(name) ? { ...winning, joining: 'up' } : losing;
    this.states[name] = changes[this.states[name]] ?? this.states[name];
  }

  /** Fails over, and sometimes rebalances one shard. */
  #allocate(majority) {
    const hosts = majority.filter(name => this.states[name] === 'up');
    if (hosts.length === 0) return;
    const rebalanced = String(this.#random(4 * shardCount));
    for (const [shard, owner] of Object.entries(this.owners)) {
      const isMember = ['up', 'unreachable', 'paused'].includes(this.states[owner]);
      if (!isMember || shard === rebalanced) this.owners[shard] = this.pick(hosts);
    }
  }

  #converge() {
    while (this.#servers.length < this.#desired) this.#servers.push(`srv-${++this.#created}`);
    if (this.#causes.length > 0) this.ledger.push({ id: this.#servers.shift(), at: this.now, cause: this.#causes.shift() });
  }

  #begin(button, work) {
    const press = { number: (this.press?.number ?? 0) + 1, button };
    const end = () => { press.endedAt = this.now; };
    this.press = press;
    this.#tasks.push((function* () {
      yield* work;
      end();
    })());
  }

  *#removeTwo() {
    if (this.#desired < fullSize) {
      yield* this.#send(this.#newId(), fullSize - this.#desired);
      for (let ticks = 0; ticks < 10 && this.#servers.length < fullSize; ticks++) yield;
    }
    yield* this.#send(this.#newId(), -2);
  }

  *#send(id, change, original) {
    const via = this.pick(this.names.filter(name => this.states[name] === 'up'));
    if (!via) return;
    const shard = this.shardOf(id);
    const attempt = { at: this.now, id, group: 'web', change, via, shard, original };
    this.attempts.push(attempt);
    const owner = this.owners[shard];
    yield;
    const { majority } = this;
    const isRepeat = this.#executed.has(id);
    const isServed = majority.includes(via);
    if (!isRepeat && majority.length > 0 && (isServed || this.#random(2) === 0)) this.#execute(id, change);
    attempt.endedAt = this.now;
    if (!isServed) {
      attempt.outcome = this.states[via] === 'dead' ? 'unanswered' : 'unknown';
      return;
    }
    attempt.bypassedOwner = owner !== via && (!majority.includes(owner) || `${owner}>${via}` in this.links);
    attempt.ranOn = attempt.bypassedOwner ? via : owner;
    attempt.outcome = isRepeat ? 'repeat' : 'executed';
  }

  #execute(id, change) {
    this.#executed.add(id);
    this.#desired = Math.max(0, this.#desired + change);
    const surplus = Math.max(0, this.#servers.length - this.#desired);
    this.#causes = Array.from({ length: surplus }, (_, i) => this.#causes[i] ?? id);
  }

  #record() {
    const add = (list, item) => {
      const isSame = JSON.stringify({ ...list.at(-1), at: 0 }) === JSON.stringify({ at: 0, ...item });
      if (!isSame) list.push({ at: this.now, ...structuredClone(item) });
    };
    this.now++;
    add(this.#frames, { states: this.states, owners: this.owners, coordinators: [], links: this.links });
    add(this.#groups, { name: 'web', servers: this.#servers.map(id => ({ id })), deleted: this.ledger.map(({ id, at }) => ({ id, at })) });
  }
}
