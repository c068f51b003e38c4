// One scaling group over time, from the group's history and the cloud's ledger. Times are Unix milliseconds.

/** @typedef {{ time: string, kind: string, outcome: string, from: number, to: number, subject?: string, detail?: string }} Activity */
/** @typedef {{ seq: number, at: string, action: string, server: string, detail: string }} LedgerEntry */
/** @typedef {{ at: number, count: number }} Size */
/**
 * @typedef {import('./steps.js').Step & { label?: string }} GroupStep
 * A step with a `label` is a cause: something from outside that the autoscaler must respond to.
 */

const keptEntries = 1000;
/** Changes in the cloud that are closer together than this share a step. */
const runGap = 1500;
/** The cloud's injected faults after which a server still runs. */
const harmlessFaults = ['stuck', 'listed-late', 'twice', 'refused', 'half-deleted'];
/** @type {Record<string, string>} */
const rejections = {
  CooldownNotMet: 'was rejected, because the cooldown has not passed', Paused: 'was rejected, because the group is paused',
  NoChange: 'changed nothing, because the group is at that size or at its limit',
  MetricMissing: 'was rejected, because it needs a metric', Superseded: 'was skipped',
};
/** @type {Record<string, string>} */
const triggers = { PolicyExecuted: 'policy', WebhookExecuted: 'webhook', ScheduleFired: 'schedule' };

/** @param {number} count */
export const serversOf = count => `${count} server${count === 1 ? '' : 's'}`;
/** @param {string} id */
export const shortId = id => id.replace(/-0+/, '-');
/** @param {LedgerEntry} entry */
const isFailure = ({ action, detail }) => action === 'faulted' && !harmlessFaults.includes(detail);

/** Follows the ledger of one group, and counts its working servers. */
export class CloudRecord {
  /** @type {LedgerEntry[]} */
  entries = [];
  /** @type {Size[]} */
  sizes = [];
  #working = new Set();

  get position() { return this.entries.at(-1)?.seq ?? 0; }

  /** @param {LedgerEntry[]} entries */
  take(entries) {
    const news = entries.filter(({ seq }) => seq > this.position);
    for (const entry of news) {
      if (['created', 'adopted'].includes(entry.action)) this.#working.add(entry.server);
      if (['deleted', 'disowned'].includes(entry.action) || isFailure(entry)) this.#working.delete(entry.server);
      if (this.#working.size !== this.sizes.at(-1)?.count) this.sizes.push({ at: Date.parse(entry.at), count: this.#working.size });
    }
    this.entries = [...this.entries, ...news].slice(-keptEntries);
    this.sizes = this.sizes.slice(-keptEntries);
  }
}

/** @param {Activity[]} activities oldest first @returns {Size[]} */
export const desiredSizes = activities => activities.map(({ time, to }) => ({ at: Date.parse(time), count: to }));

/** Without the cloud's ledger, the size is known whenever the group had converged. @param {Activity[]} activities @returns {Size[]} */
export const convergedSizes = activities => desiredSizes(activities.filter(({ kind, detail }) => kind === 'Converged' && !detail));

/**
 * @param {Activity[]} activities oldest first @param {LedgerEntry[]} entries
 * @param {{ policies: { id: string, name: string }[], attempts: import('./attempts.js').Attempt[] }} names
 * `attempts` are the scaling requests for this group that the lab has seen.
 * @returns {GroupStep[]}
 */
export function stepsOfGroup(activities, entries, names) {
  const since = activities.length > 0 ? Date.parse(activities[0].time) : 0;
  const own = activities.flatMap(activity => {
    const step = describeActivity(activity, names);
    return step ? [{ at: Date.parse(activity.time), node: '', isFault: false, ...step }] : [];
  });
  return [...own, ...stepsOfCloud(entries).filter(({ at }) => at >= since)].sort((a, b) => a.at - b.at);
}

/**
 * @param {Activity} activity @param {Parameters<typeof stepsOfGroup>[2]} names
 * @returns {{ kind: string, text: string, label?: string, outcome?: string } | undefined}
 */
function describeActivity(activity, { policies, attempts }) {
  const { kind, from, to, subject, detail = '' } = activity;
  if (kind === 'ScaleAsked') {
    const id = requestIdOf(activity, attempts);
    const change = `${to < from ? '−' : '+'}${Math.abs(to - from)}`;
    return describeResize('request', id ? `the request ${id}` : 'a request', `request ${change}`, activity);
  }
  if (Object.hasOwn(triggers, kind)) {
    const name = policies.find(({ id }) => id === subject)?.name;
    return describeResize(triggers[kind], name ? `the policy “${name}”` : `a ${triggers[kind]}`, name ?? triggers[kind], activity);
  }
  switch (kind) {
    case 'Created': return { kind: 'created', text: `the group began with a desired size of ${to}`, label: 'created', outcome: 'done' };
    case 'Configured': return describeResize('configured', 'a new configuration', 'configured', activity);
    case 'DeletionAsked': return { kind: 'deleting', text: 'a client deleted the group', label: 'deleted', outcome: 'done' };
    case 'ServerRemoved': return { kind: 'removed', text: `a client removed ${shortId(detail)}`, label: 'removed', outcome: 'done' };
    case 'ConvergeAsked': return { kind: 'converge', text: 'a client asked to compare the group with the cloud', outcome: 'done' };
    case 'Paused': return { kind: 'paused', text: 'the autoscaler leaves the group alone', outcome: 'done' };
    case 'Resumed': return { kind: 'resumed', text: 'the autoscaler manages the group again', outcome: 'done' };
    case 'Failed': return { kind: 'error', text: detail };
    case 'Converged': return { kind: 'converged', text: detail || `the group has ${serversOf(to)}, as desired` };
    default: return undefined;
  }
}

/** @param {string} kind @param {string} subject @param {string} label @param {Activity} activity */
function describeResize(kind, subject, label, { outcome, from, to, detail }) {
  const note = detail ? ` (${detail})` : '';
  if (outcome !== 'Done') return { kind, text: `${subject} ${rejections[outcome] ?? 'was rejected'}${note}`, outcome: 'refused' };
  if (from === to) return { kind, text: `${subject} left the desired size at ${to}`, outcome: 'done' };
  const verb = to > from ? 'raised' : 'lowered';
  return { kind, text: `${subject} ${verb} the desired size from ${from} to ${to}${note}`, label, outcome: 'done' };
}

/**
 * The history lacks the clients' IDs, so a request is named only if no other was under way.
 * @param {Activity} activity @param {import('./attempts.js').Attempt[]} attempts
 */
function requestIdOf({ time }, attempts) {
  const applied = Date.parse(time);
  const ids = new Set(attempts.filter(({ at, endedAt = Infinity }) => at <= applied && applied <= endedAt).map(({ id }) => id));
  return ids.size === 1 ? [...ids][0] : undefined;
}

/** @param {LedgerEntry[]} entries @returns {GroupStep[]} */
function stepsOfCloud(entries) {
  /** @type {LedgerEntry[][]} */
  const runs = [];
  for (const entry of entries.filter(each => ['created', 'deleted'].includes(each.action) || isFailure(each))) {
    const last = runs.at(-1)?.at(-1);
    const isSameRun = last?.action === entry.action && !isFailure(entry) && Date.parse(entry.at) - Date.parse(last.at) < runGap;
    if (isSameRun) runs[runs.length - 1].push(entry);
    else runs.push([entry]);
  }
  return runs.map(run => {
    const [{ action, server }] = run;
    const step = { at: Date.parse(run[run.length - 1].at), node: shortId(server) };
    if (action === 'faulted') return { ...step, kind: 'failed', text: `${step.node} failed`, label: `${step.node} failed`, isFault: true };
    const servers = run.length > 3 ? serversOf(run.length) : run.map(each => shortId(each.server)).join(', ');
    return { ...step, kind: 'cloud', text: `${action} ${servers}`, isFault: false };
  });
}
