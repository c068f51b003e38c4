import { element, keyed, setText } from './dom.js';
import { find } from './render.js';
import { drawShards } from './shards.js';

/** @type {Record<string, string>} */
const purposes = {
  request: 'Each shard owns a share of the request IDs. The Cluster view counts these shards.',
  converger: 'Each shard owns a share of the scaling groups, and reconciles them with the cloud.',
};

/** Draws one labelled block per shard region, because every region numbers its shards from 0. @param {import('./model.js').Model} model */
export function drawRegions(model) {
  const counts = /** @type {Record<string, number>} */ (model.shardCounts);
  const running = [...model.owners.keys()].map(shard => shard.split('/')[0]);
  const types = [...new Set([...Object.keys(counts), ...running])].sort((a, b) => Number(b === model.region) - Number(a === model.region));
  /** @type {(place: HTMLElement, type: string) => void} */
  const update = (place, type) => {
    const owners = new Map([...model.owners].filter(([shard]) => shard.startsWith(`${type}/`)));
    setText(find('h3', place), type in counts ? `${type}: ${counts[type]} shards` : `${type}: ${owners.size} shards reported`);
    const { nodes, scene } = model;
    drawShards({ shardCounts: { [type]: counts[type] ?? 0 }, owners, nodes, scene, colourOf: model.colourOf.bind(model) }, find('div', place));
  };
  /** @param {string} type */
  const make = type => element('div', {}, element('h3'), element('p', { className: 'hint' }, purposes[type] ?? ''), element('div', { 'data-region': type }));
  keyed(find('#shards'), types, make, update);
}
