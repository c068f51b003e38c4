import { call } from './call.js';
import { demoPrefix } from './demokeys.js';
import { newKeyHeader } from './retries.js';

// The calls behind the buttons of the Autoscaling view. All but the one that breaks a server are the public API.

/** @typedef {import('./groupwatch.js').GroupWatch} GroupWatch */

/** Groups from this page get their own tenant, so that the Cluster view's story never uses one. */
export const demoTenant = demoPrefix.slice(0, -1);

export const longestName = 256;
const longestBalancerId = 36;

const examplePolicies = [
  { name: 'grow 50%', type: 'webhook', cooldown: 10, changePercent: 50 },
  { name: 'shrink to 2', type: 'webhook', cooldown: 10, desiredCapacity: 2 },
];

/** @param {string} name */
export function createGroup(name) {
  const loadBalancerId = name.replace(/[^\w.-]/g, '-').slice(0, longestBalancerId);
  return call('POST', `/v1.0/${demoTenant}/groups`, {
    groupConfiguration: { name, cooldown: 0, minEntities: 2, maxEntities: 10 },
    launchConfiguration: {
      type: 'launch_server',
      args: { server: { flavorRef: 'small', imageRef: 'base' }, loadBalancers: [{ loadBalancerId, port: 80 }] },
    },
    scalingPolicies: examplePolicies,
  }, newKeyHeader());
}

/** @param {GroupWatch} group @param {number} change */
export const resize = ({ path }, change) => call('POST', `${path}/scale`, { change }, newKeyHeader());

/** @param {GroupWatch} group */
export const addPolicies = ({ path }) => call('POST', `${path}/policies`, examplePolicies, newKeyHeader());

/** @param {GroupWatch} group @param {string} policy its ID @param {string} [metric] */
export function runPolicy({ path }, policy, metric) {
  const query = metric === undefined ? '' : `?${new URLSearchParams({ metric })}`;
  return call('POST', `${path}/policies/${policy}/execute${query}`, undefined, newKeyHeader());
}

/** @param {GroupWatch} group */
export const converge = ({ path }) => call('POST', `${path}/converge`);

/** The cloud marks the server as failed, and tells no node. @param {string} server */
export const breakServer = server => call('POST', `/lab/cloud/${encodeURIComponent(server)}/fail`);

/** @param {GroupWatch} group @param {string} server */
export const replaceServer = ({ path }, server) => call('DELETE', `${path}/servers/${encodeURIComponent(server)}`);
