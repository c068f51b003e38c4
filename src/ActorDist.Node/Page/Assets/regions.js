import { find, h, render } from './render.js';
import { drawShards } from './shards.js';

/** @type {Record<string, string>} */
const purposes = {
  request: 'Each shard owns a share of the request IDs. The drawing above shows these shards.',
  converger: 'Each shard owns a share of the scaling groups, and reconciles them with the cloud.',
};

/**
 * Draws one labelled block per shard region, because every region numbers its shards from 0.
 * @param {import('./source.js').Source} source
 */
export function drawRegions(source) {
  const counts = /** @type {Record<string, number>} */ (source.model.shardCounts);
  render(find('#shards'), [...source.histories].map(([region, history]) => {
    const moment = history === source.history ? source.at(Infinity) : history.at();
    const size = region in counts ? `${counts[region]} shards` : `${moment.shards.length} shards reported`;
    return h('details', { open: location.hash === '#shards' && history === source.history },
      h('summary', {}, h('h3', {}, `${region}: ${size}`)),
      h('p', { class: 'hint' }, purposes[region]),
      drawShards(region, moment, counts[region]));
  }));
}
