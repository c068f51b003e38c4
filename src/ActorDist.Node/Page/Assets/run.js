import { Histories } from './history.js';

// What the Cluster view knows of a run, whether it is live or saved. Times are Unix milliseconds.

/** @typedef {{ verdict: string, sentence: string, acknowledged: number, checked: number, lost: number, repeated: number }} Audit */
/**
 * @typedef {{ at: number, acknowledged: number, waiting: number, queued?: number, medianMs?: number, maxMs?: number,
 *   audit?: Audit, failed?: number, wrong?: number, answers?: Answers }} Second
 */
/**
 * @typedef {{ id: string, sentAt: string, answeredAt?: string, owner?: string, bypassedOwner?: boolean,
 *   attempts: { at: string, via: string, outcome: string }[] }} TrafficRequest
 */
/** @typedef {{ state: string, startedAt?: string, rate: number, audit: Audit, requests: TrafficRequest[], answers?: Answers }} Traffic */
/** @typedef {import('./answers.js').Answers} Answers */
/** @typedef {{ write: string | null, read: string | null, model: string | null, retry: boolean }} Check */
/**
 * @typedef {{ name: string, routes: string[], check: Check | null, addresses: Record<string, string>, dependencies: string[],
 *   nonMembers: string[] }} App
 */
/** @typedef {{ doing: string | null, error: string | null }} Rebuild */
/** @typedef {{ at: number, epoch: number, names: string[] }} ReplicaSet */
/** @typedef {{ number: number, button: string, endedAt?: number | null, error?: string | null }} Press */
/** @typedef {{ oldNodes: string[], restart: string, app: App | null }} Code */
/**
 * @typedef {{ now: number, frames: import('./history.js').Frame[], seconds: Second[], steps: import('./steps.js').Step[],
 *   traffic: Traffic | null, attempts?: import('./attempts.js').Attempt[], groups?: import('./fleet.js').GroupFrame[],
 *   code?: Code | null, replicaSets?: ReplicaSet[], press?: Press | null, troubles?: import('./troubles.js').Trouble[],
 *   rebuild?: Rebuild | null }} History
 * The lab's answer to /lab/history, and the main part of a saved run.
 */

const keptSeconds = 3600;
const keptGroupFrames = 300;

export class Run {
  histories = new Histories();
  /** @type {import('./steps.js').Step[]} */
  steps = [];
  /** The writes that were made on this page. @type {import('./steps.js').Step[]} */
  writes = [];
  /** @type {import('./attempts.js').Attempt[]} */
  attempts = [];
  /** @type {import('./fleet.js').GroupFrame[]} */
  groups = [];
  /** @type {Second[]} */
  seconds = [];
  /** @type {Traffic | null} */
  traffic = null;
  /** @type {ReplicaSet[]} */
  replicaSets = [];
  /** The latest press of the story's buttons, in any tab. @type {Press | null} */
  press = null;
  shardCount = 0;
  /** The time of the newest data. */
  now = Date.now();
  /** Whether the lab recorded it. Only the lab sees the cloud, single requests and the generated traffic. */
  isLab = false;
  /** The name of the user's application that the nodes run, or '' for ActorDist nodes. */
  application = '';
  /** What the lab knows about the nodes' program. @type {Code | null | undefined} */
  code;
  /** The latest press of an application's Rebuild button, in any tab. @type {Rebuild | null} */
  rebuild = null;
  /** @type {import('./troubles.js').Trouble[]} */
  troubles = [];

  get history() { return this.histories.of('request'); }

  get isPressing() { return this.press !== null && !this.press.endedAt; }

  /** Moves from before the latest fault are not marked, because it did not cause them. @param {number} time */
  at(time) {
    const loss = this.steps.findLast(({ at, kind }) => at <= time && ['killed', 'stopping', 'paused', 'partitioned'].includes(kind));
    return this.history.at(time, loss?.at);
  }

  /** The replicas at a time, or none if they are not known. @param {number} time */
  replicasAt(time) { return this.replicaSets.findLast(({ at }) => at <= time)?.names ?? []; }

  /** Appends the frames, seconds and groups, and replaces the rest. @param {History} history */
  take({ now, frames, seconds, steps, traffic, attempts = [], groups = [], code, replicaSets = [], press = null, ...application }) {
    const { troubles = [], rebuild = null } = application;
    for (const frame of frames) this.history.add(frame);
    this.seconds = [...this.seconds, ...seconds].slice(-keptSeconds);
    this.groups = [...this.groups, ...groups].slice(-keptGroupFrames);
    Object.assign(this, { now, steps, traffic, attempts, code, press, troubles, rebuild });
    if (replicaSets.length > 0) this.replicaSets = replicaSets;
    if (code) this.application = code.app?.name ?? '';
  }
}
