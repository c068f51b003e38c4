// What is known of the cluster, put together from the overview and the events. No DOM here.

const keptEvents = 5000;
const keptRates = 3600;

export class Model {
  nodes = new Map();
  features = [];
  shardCounts = {};
  owners = new Map();
  events = [];
  /** The number of events about members and shards so far. */
  changes = 0;
  lost = 0;
  taken = 0;
  rates = [];
  version = 0;
  /** What is done to links, by from>to, and how wrong clocks are, by node; nothing where all is right. */
  rules = new Map();
  clocks = new Map();
  /** The shard region that the ring and the totals count, or '' for all. */
  region = '';
  #states = new Map();
  #ids = new Set();

  /** Where the stream of events goes on. */
  position = '';

  /** Takes an overview: the last report of every node. True where it is of another cluster than the last one: nothing holds that was known. */
  takeOverview(overview, now) {
    const isOther = this.scene !== undefined && overview.scene !== this.scene;
    if (isOther) this.#forget();
    this.scene = overview.scene;
    this.shardCounts = overview.shardCounts;
    this.features = overview.features;
    this.tour = overview.tour;
    this.processes = overview.processes;
    this.doors = new Map(overview.doors.map(door => [door.node, door.http]));
    const reports = new Map(overview.nodes.map(entry => [entry.report.node, entry]));
    const seen = new Set([...reports.keys(), ...this.#states.keys(), ...Object.keys(overview.processes ?? {})]);
    for (const { report } of overview.nodes) for (const peer of report.peers) seen.add(peer.node);
    for (const name of [...this.nodes.keys()]) {
      const node = this.nodes.get(name);
      // On the stage a dead process can be started again, however soon the others have removed it.
      node.process = overview.processes?.[name];
      // Without a list of the nodes, a missing report says nothing.
      if (seen.has(name)) continue;
      if (this.#states.size === 0) { node.fresh = false; continue; }
      // A node that was removed is shown for a while as gone.
      if (!node.goneAt) { node.goneAt = now; node.state = 'gone'; node.fresh = false; }
      else if (now - node.goneAt > 60_000 && !node.process) this.nodes.delete(name);
    }
    for (const name of [...seen].sort(byName)) {
      const node = this.#node(name);
      node.goneAt = 0;
      const entry = reports.get(name);
      node.fresh = Boolean(entry) && entry.ageMs < 3000;
      node.process = overview.processes?.[name];
      if (entry) this.#takeReport(node, entry.report, now);
      node.state = this.#states.get(name) ?? (node.process === 'ended' ? 'gone' : 'unknown');
    }
    this.#takeRate();
    this.#takeOwners(overview.nodes);
    this.version++;
    return isOther;
  }

  /** Takes each node's state as one observer reports it. Without a report, the map is empty and every state is unknown. */
  takeStates(states) {
    this.#states = states;
    for (const node of this.nodes.values()) {
      node.state = states.get(node.name) ?? (node.goneAt || node.process === 'ended' ? 'gone' : 'unknown');
    }
    if (states.size === 0) for (const node of this.nodes.values()) node.fresh &&= performance.now() - node.reportedAt < 3000;
    this.version++;
  }

  /** Takes an event; false for one that is known. */
  takeEvent(event) {
    if (this.#ids.has(event.id)) return false;
    this.#ids.add(event.id);
    event.at = Date.parse(event.time);
    this.taken++;
    // Nodes tell their events in batches: one that happened earlier may arrive later.
    let place = this.events.length;
    while (place > 0 && this.events[place - 1].at > event.at) place--;
    this.events.splice(place, 0, event);
    if (/^(member|shard|crash|phi|injected)-/.test(event.kind)) this.changes++;
    if (this.events.length > keptEvents + 500) {
      for (const old of this.events.splice(0, 500)) this.#ids.delete(old.id);
    }
    this.version++;
    return true;
  }

  /** What was done to links and clocks, as the nodes tell it. */
  takeFaults(nodes) {
    this.rules = new Map(nodes.flatMap(({ rules }) => rules.map(({ from, to, rule }) => [`${from}>${to}`, rule])));
    this.clocks = new Map(nodes.filter(({ clockSkew }) => !clockSkew.startsWith('0')).map(({ node, clockSkew }) => [node, clockSkew]));
    this.version++;
  }

  shardsOf(name) {
    return [...this.nodes.get(name)?.fresh ? this.owners : []]
      .filter(([shard, owner]) => owner === name && (!this.region || shard.startsWith(`${this.region}/`))).map(([shard]) => shard);
  }

  #forget() {
    this.nodes.clear();
    this.owners.clear();
    this.#ids.clear();
    this.#states.clear();
    [this.events, this.rates, this.rules, this.clocks, this.position] = [[], [], new Map(), new Map(), ''];
  }

  #node(name) {
    if (!this.nodes.has(name)) {
      this.nodes.set(name, { name, state: 'unknown', rate: 0, shards: [] });
      this.nodes = new Map([...this.nodes].sort(([a], [b]) => byName(a, b)));
    }
    return this.nodes.get(name);
  }

  #takeReport(node, report, now) {
    const before = node.report;
    if (before && before.incarnation === report.incarnation && now > node.reportedAt) {
      const delta = report.requestsAnswered - before.requestsAnswered;
      node.rate = node.fresh ? delta * 1000 / (now - node.reportedAt) : 0;
    }
    node.report = report;
    node.reportedAt = now;
  }

  #takeRate() {
    let [rate, underWay] = [0, 0];
    for (const node of this.nodes.values()) {
      if (!node.fresh) continue;
      rate += node.rate;
      underWay += node.report.requestsUnderWay;
    }
    if ([...this.nodes.values()].some(node => node.fresh)) this.rates.push({ at: Date.now(), rate, underWay });
    if (this.rates.length > keptRates) this.rates.shift();
  }

  #takeOwners(entries) {
    const owners = new Map();
    for (const { report, ageMs } of entries.toSorted((a, b) => b.ageMs - a.ageMs)) {
      if (ageMs > 3000) continue;
      for (const shard of report.shards) owners.set(`${shard.type}/${shard.shard}`, report.node);
    }
    this.owners = owners;
  }
}

/** Whether a node may still own shards, although it does not report them. */
export const isSilent = node => !node.fresh && node.state !== 'gone' && node.process !== 'ended';

export const byName = new Intl.Collator(undefined, { numeric: true }).compare;
