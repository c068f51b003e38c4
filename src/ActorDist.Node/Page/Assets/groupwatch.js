import { call } from './call.js';
import { CloudRecord, convergedSizes, desiredSizes, stepsOfGroup } from './grouprecord.js';

// Reads one scaling group. Its servers come from the local cloud if the page can reach that, and otherwise from the group's own record.

/** @typedef {import('./fleet.js').Server} Server */
/** @typedef {{ id: string, name: string, steps?: unknown, targetTracking?: unknown }} Policy */

/** @type {Record<string, string>} */
const statusOfPhase = { active: 'ACTIVE', pending: 'BUILD', leaving: 'LEAVING', failed: 'ERROR' };

export class GroupWatch {
  /** @type {Server[]} */
  servers = [];
  /** @type {Policy[]} */
  policies = [];
  isLoaded = false;
  /** Whether the servers are the cloud's own list. */
  isFromCloud = false;
  /** Oldest first. @type {import('./grouprecord.js').Activity[]} */
  #activities = [];
  #cloud = new CloudRecord();

  /** @param {string} key `TENANT/ID` */
  constructor(key) {
    const [tenant, id] = key.split('/');
    this.key = key;
    this.path = `/v1.0/${encodeURIComponent(tenant)}/groups/${id}`;
  }

  /** The desired size, from the same read as the steps. */
  get desired() { return this.#activities.at(-1)?.to ?? 0; }

  /** Keeps what it knows if a read fails. The view's list of groups reports an outage. @param {string} base @param {boolean} isLab */
  async refresh(base, isLab) {
    const query = new URLSearchParams({ group: this.key, after: String(this.#cloud.position) });
    const [history, policies, cloud] = await Promise.all([
      call('GET', `${base}${this.path}/history`),
      call('GET', `${base}${this.path}/policies`),
      isLab ? call('GET', `/lab/cloud?${query}`) : undefined,
    ]);
    const recorded = cloud?.outcome === 'done' ? undefined : await call('GET', `${base}${this.path}/servers`);
    if (history.outcome !== 'done' || policies.outcome !== 'done') return;
    this.#activities = history.body.activities.toReversed();
    this.policies = policies.body.policies;
    this.isLoaded = true;
    if (cloud?.outcome === 'done') {
      this.#cloud.take(cloud.body.entries);
      this.servers = cloud.body.servers;
      this.isFromCloud = true;
    } else if (recorded?.outcome === 'done') {
      /** @type {{ id: string, phase: string }[]} */
      const servers = recorded.body.servers;
      this.servers = servers.map(({ id, phase }) => ({ id, status: statusOfPhase[phase] }));
      this.isFromCloud = false;
    }
  }

  /** @param {import('./attempts.js').Attempt[]} attempts the requests for this group */
  record(attempts) {
    return {
      steps: stepsOfGroup(this.#activities, this.#cloud.entries, { policies: this.policies, attempts }),
      desired: desiredSizes(this.#activities),
      real: this.isFromCloud ? this.#cloud.sizes : convergedSizes(this.#activities),
    };
  }
}
