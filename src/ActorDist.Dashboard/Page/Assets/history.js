import { byName } from './model.js';
import { isAbsent, isOutside } from './ring.js';

// The states of the nodes and the owners of one region's shards over time. Times are Unix milliseconds.

/**
 * @typedef {{ at: number, states: Record<string, string>, owners: Record<string, string>, coordinators: string[],
 *   links: Record<string, string>, looks?: Record<string, string>, goneShards?: string[], silent?: string[] }} Frame
 * A shard keeps its last owner until another node reports it. `links` has the injected faults by `from>to`.
 * For an application, the lab adds the shards that their last owner no longer runs, and the living nodes without a recent report.
 */
/** @typedef {{ at: number, shard: string, from: string, to: string }} Move */
/** @typedef {Frame & { shards: import('./ring.js').Shard[] }} Moment */

const [keptFrames, keptMoves] = [1000, 5000];
/** Akka rebalances in rounds. Moves that are closer together than this count as one change. */
const waveGap = 12_000;
/** @type {Frame} */
const nothing = { at: 0, states: {}, owners: {}, coordinators: [], links: {} };

/** @param {Frame} frame @param {string} shard */
export function lookOf({ states, owners, looks }, shard) {
  const state = states[owners[shard]] ?? 'gone';
  if (isAbsent(state) || isOutside(state) || ['paused', 'unreachable', 'down', 'starting', 'joining'].includes(state)) return 'orphan';
  return looks?.[shard] ?? (state === 'unknown' ? 'unknown' : 'running');
}

export class ShardHistory {
  /** @type {Frame[]} */
  frames = [];
  /** Moves from before the first frame. @type {Move[]} */
  earlierMoves = [];
  /** @type {Move[]} */
  #moves = [];
  /** @type {{ key: string, moment: Moment } | undefined} */
  #cached;

  get last() { return this.frames.at(-1) ?? nothing; }

  /** The earliest time that can be shown. */
  get start() { return this.frames[0]?.at ?? Infinity; }

  /** The times of the frames and of a layer's own changes, in order. @param {number[]} layerTimes */
  stops(layerTimes) {
    return [...this.frames.map(frame => frame.at), ...layerTimes.filter(at => at >= this.start)].sort((a, b) => a - b);
  }

  get moves() { return [...this.earlierMoves, ...this.#moves]; }

  /** @param {Frame} frame */
  add(frame) {
    this.#cached = undefined;
    for (const [shard, to] of Object.entries(frame.owners)) {
      const from = this.last.owners[shard];
      if (typeof from === 'string' && from !== to) this.#moves.push({ at: frame.at, shard, from, to });
    }
    this.frames = [...this.frames.slice(1 - keptFrames), frame];
    this.#moves = this.#moves.slice(-keptMoves);
  }

  /** Adds a frame if the nodes' reports have changed. @param {import('./model.js').Model} model @param {string} region */
  observe(model, region) {
    const nodes = [...model.nodes.values()];
    const reported = new Map([...model.owners].filter(([key]) => key.startsWith(`${region}/`))
      .map(([key, node]) => [key.slice(region.length + 1), node]));
    const known = Object.entries(this.last.owners).filter(([, node]) => model.nodes.has(node));
    /** @param {{ path: string, isRunning: boolean }} singleton */
    const isCoordinator = ({ path, isRunning }) => isRunning && path.endsWith(`/${encodeURIComponent(region)}Coordinator`);
    const frame = {
      at: this.last.at,
      states: Object.fromEntries(nodes.map(({ name, process, state }) =>
        [name, process === 'ended' ? 'dead' : process === 'paused' ? process : state])),
      owners: Object.fromEntries([...known, ...reported]),
      coordinators: nodes.filter(node => node.fresh && node.report.singletons?.some(isCoordinator)).map(node => node.name),
      links: Object.fromEntries(model.rules),
      looks: Object.fromEntries(known.filter(([shard]) => !reported.has(shard))
        .map(([shard, node]) => [shard, model.nodes.get(node).fresh ? 'orphan' : 'unknown'])),
    };
    if (nodes.length > 0 && JSON.stringify(frame) !== JSON.stringify(this.last)) this.add({ ...frame, at: Date.now() });
  }

  /** Groups the moves up to a time. A wave ends after a gap, or when a node that lost shards gains one, or the reverse. */
  waves(time = Infinity) {
    /** @type {Move[][]} */
    const waves = [];
    let [sources, targets, last] = [new Set(), new Set(), -Infinity];
    for (const move of this.moves.filter(({ at }) => at <= time)) {
      if (move.at - last > waveGap || (move.at > last && (sources.has(move.to) || targets.has(move.from)))) {
        waves.push([]);
        [sources, targets] = [new Set(), new Set()];
      }
      waves.at(-1)?.push(move);
      sources.add(move.from);
      targets.add(move.to);
      last = move.at;
    }
    return waves;
  }

  /** @param {number} time */
  frameAt(time) { return this.frames.findLast(({ at }) => at <= time) ?? this.frames[0] ?? nothing; }

  /** The cluster at a time. The shards of the latest wave are marked as moved, if they moved after `since`. @returns {Moment} */
  at(time = Infinity, since = 0) {
    const frame = this.frameAt(time);
    const key = `${frame.at} ${time} ${since} ${this.earlierMoves.length}`;
    if (this.#cached?.key === key) return this.#cached.moment;
    const waves = this.waves(time);
    const [arrivals, latest] = [new Map(waves.flat().map(move => [move.shard, move])), new Set(waves.at(-1))];
    const shards = Object.keys(frame.owners).sort(byName).map(id => {
      const [node, look, move] = [frame.owners[id], lookOf(frame, id), arrivals.get(id)];
      const hasMoved = look === 'running' && move?.to === node && latest.has(move) && move.at >= since;
      return { id, node, look: hasMoved ? 'moved' : look, from: move?.from, since: move?.at };
    });
    this.#cached = { key, moment: { ...frame, shards } };
    return this.#cached.moment;
  }
}

/** One history for each shard region. @extends {Map<string, ShardHistory>} */
export class Histories extends Map {
  /** @param {string} region */
  of(region) {
    const history = this.get(region) ?? new ShardHistory();
    this.set(region, history);
    return history;
  }
}
