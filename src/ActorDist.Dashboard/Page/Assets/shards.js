import { byName } from './model.js';
import { h } from './render.js';
import { describeShard, drawLegend } from './ring.js';

/**
 * Lists each node's shards by ID, in the colours of the drawing.
 * @param {string} region
 * @param {import('./history.js').Moment} moment
 * @param {number} total the number of shards in the region, if it is known
 */
export function drawShards(region, { states, shards }, total = shards.length) {
  const owned = shards.filter(({ look }) => look === 'running' || look === 'moved').length;
  return h('div', { 'data-region': region, 'data-owned': owned, 'data-unowned': total - owned },
    drawLegend(shards, total),
    Object.keys(states).sort(byName).map(node => {
      const [own, isUp] = [shards.filter(shard => shard.node === node), states[node] === 'up'];
      return h('div', { class: 'lane', 'data-node': node },
        h('div', { class: !isUp && 'state-bad' }, `${node}: ${isUp ? own.length : states[node]}`),
        h('ul', { 'aria-label': `Shards of ${node}` },
          own.map(shard => h('li', { class: `cell ${shard.look}`, 'data-owner': node, title: describeShard(shard) }, shard.id))));
    }));
}
