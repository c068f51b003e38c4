import { byName } from './model.js';

// The lab names an application's shards REGION/ID. Every region numbers its own, so a drawing shows one region at a time.

/** @typedef {import('./history.js').Moment} Moment */

/** @param {string} shard */
const regionOf = shard => shard.slice(0, shard.indexOf('/'));

/** The regions that have ever had a shard. @param {import('./history.js').Frame} frame */
export const regionsOf = ({ owners }) => [...new Set(Object.keys(owners).map(regionOf))].sort(byName);

/** @param {Moment} moment @param {(shard: string) => boolean} isKept @returns {Moment} */
function withShards(moment, isKept) {
  const owners = Object.fromEntries(Object.entries(moment.owners).filter(([shard]) => isKept(shard)));
  return { ...moment, owners, shards: moment.shards.filter(({ id }) => isKept(id)) };
}

/** Leaves out the shards that their last node no longer runs. @param {Moment} moment */
export function withoutGoneShards(moment) {
  const gone = new Set(moment.goneShards);
  return withShards(moment, shard => !gone.has(shard));
}

/** @param {Moment} moment @param {string} region @returns {Moment} */
export function inRegion(moment, region) {
  const isOwn = (/** @type {string} */ shard) => regionOf(shard) === region;
  return { ...withShards(withoutGoneShards(moment), isOwn), goneShards: moment.goneShards?.filter(isOwn) };
}
