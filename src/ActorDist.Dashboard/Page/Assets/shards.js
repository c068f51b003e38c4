import { colour, element, keyed, setText } from './dom.js';
import { byName, isSilent } from './model.js';

const unasked = 'not started';
const unowned = '(no owner)';
const unknown = '(owner unknown)';
const still = matchMedia('(prefers-reduced-motion: reduce)');
const mostAnimated = 60;

/** A lane a node with the shards that live there; a shard that moves is seen to move. */
export function drawShards(model, place) {
  const total = Object.entries(model.shardCounts).flatMap(([type, count]) => Array.from({ length: count }, (_, i) => `${type}/${i}`));
  const all = new Set([...total, ...model.owners.keys()]);
  const lanes = new Map([...model.nodes.values()].filter(node => node.fresh).map(node => [node.name, []]));
  // Another cluster starts afresh.
  if (place.scene !== model.scene) [place.scene, place.started] = [model.scene, null];
  const started = place.started ??= new Set();
  const hasSilentNode = lanes.size === 0 || [...model.nodes.values()].some(isSilent);
  const homes = new Map();
  for (const shard of all) {
    const owner = model.owners.get(shard);
    if (owner) started.add(shard);
    const home = lanes.has(owner) ? owner : hasSilentNode ? unknown : started.has(shard) ? unowned : unasked;
    if (!lanes.has(home)) lanes.set(home, []);
    lanes.get(home).push(shard);
    homes.set(shard, home);
  }
  const without = [unowned, unasked, unknown].flatMap(lane => lanes.get(lane) ?? []).length;
  place.dataset.unowned = String(without);
  place.dataset.owned = String(all.size - without);

  const cells = place.cells ??= new Map();
  const moves = [...all].filter(shard => cells.get(shard)?.isConnected && cells.get(shard).dataset.owner !== homes.get(shard));
  const before = new Map(still.matches ? [] : moves.slice(0, mostAnimated).map(shard => [shard, cells.get(shard).getBoundingClientRect()]));

  keyed(place, [...lanes.keys()], name => element('div', { className: 'lane' },
    element('div', { className: 'name' }), element('ul')), (lane, name) => {
    const shards = lanes.get(name).sort(byName);
    const [title, list] = lane.children;
    lane.dataset.node = name;
    setText(title, `${name}: ${shards.length}`);
    list.setAttribute('aria-label', `Shards of ${name}`);
    shards.forEach((shard, index) => {
      const cell = cells.get(shard) ?? make(shard);
      cells.set(shard, cell);
      if (list.children[index] !== cell) list.insertBefore(cell, list.children[index] ?? null);
      if (cell.dataset.owner === name) return;
      cell.dataset.owner = name;
      cell.classList.toggle('unowned', name === unowned);
      cell.style.background = [unowned, unasked, unknown].includes(name) ? '' : colour(model.colourOf(name));
    });
    while (list.children.length > shards.length) list.lastChild.remove();
  });

  for (const [shard, from] of before) {
    const cell = cells.get(shard);
    const to = cell.getBoundingClientRect();
    cell.animate([{ transform: `translate(${from.x - to.x}px, ${from.y - to.y}px)` }, { transform: 'none' }], { duration: 600, easing: 'ease-in-out' });
  }
}

function make(shard) {
  const [type, number] = shard.split(/\/(.*)/s);
  return element('li', { className: 'cell', title: `${type} shard ${number}` }, number);
}
