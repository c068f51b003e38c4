import { describeChange } from './attempts.js';
import { shorten } from './layers.js';
import { h } from './render.js';
import { tileLayout } from './ring.js';

// The way of one request: from a client in the middle of the ring, through the receiving node, to its shard.

/** @typedef {{ x: number, y: number }} Point */

/** A larger cluster is drawn as a grid, which has no free middle. */
const mostInRing = 9;
const [clientWidth, clientHeight] = [168, 50];

/**
 * @param {import('./ring.js').Layout} layout
 * @param {import('./ring.js').Shard[]} shards
 * @param {import('./attempts.js').Attempt} attempt
 * @param {{ shardNode?: string, number: number }} options `shardNode` got the request. `number` restarts the animation.
 */
export function drawRoute(layout, shards, attempt, { shardNode, number }) {
  const receiver = layout.places.get(attempt.via);
  if (!receiver) return [];
  const client = layout.places.size <= mostInRing ? middleOf(layout) : undefined;
  const tile = tileOf(layout, shards, attempt.shard, shardNode);
  const isForwarded = tile !== undefined && tile.node !== attempt.via;
  const reached = attempt.bypassedOwner ? undefined : tile;
  const stops = [client, (isForwarded || !reached) && receiver, reached].filter(stop => typeof stop === 'object');

  // An arrow ends at the edge of a card, because it would strike through the numbers of the shards on its way.
  const drawHop = reached ? drawArrow : drawBypass;
  const edgeOfCard = (/** @type {Point} */ card, /** @type {Point} */ other) => edgeOf(card, layout.width, layout.height, other);
  const firstEnd = edgeOfCard(receiver, client ?? receiver);
  const owner = isForwarded ? layout.places.get(tile.node ?? '') : undefined;
  const path = stops.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x.toFixed(0)} ${y.toFixed(0)}`).join('');
  const facts = { 'data-via': attempt.via, 'data-to-shard': reached && attempt.shard, 'data-result': attempt.outcome };
  return [h('g', { id: 'route', class: `flight${number % 2}`, ...facts },
    client && drawArrow(edgeOf(client, clientWidth, clientHeight, firstEnd), firstEnd),
    owner && drawHop(edgeOfCard(receiver, owner), edgeOfCard(owner, receiver)),
    h('circle', { class: 'parcel', r: 11, style: `offset-path: path('${path}')` }),
    client && drawClient(client, attempt.id, describeChange(attempt)))];
}

/** @typedef {{ name: string, text: string, node: string, isSilent?: boolean }} Client */

/**
 * One or two clients in the middle of the ring, each with an arrow to its node.
 * @param {import('./ring.js').Layout} layout @param {Client[]} clients
 */
export function drawClients(layout, clients) {
  if (layout.places.size > mostInRing) return [];
  const middle = middleOf(layout);
  return [h('g', { class: 'clients' }, clients.map(({ name, text, node, isSilent }, i) => {
    const place = { x: middle.x, y: middle.y + (i - (clients.length - 1) / 2) * (clientHeight + 14) };
    const card = layout.places.get(node);
    return h('g', { class: isSilent && 'silent', 'data-via': node },
      card && drawArrow(edgeOf(place, clientWidth, clientHeight, card), edgeOf(card, layout.width, layout.height, place)),
      drawClient(place, name, text));
  }))];
}

/** @param {Point} centre @param {string} name @param {string} text */
function drawClient({ x, y }, name, text) {
  return h('g', { class: 'client', transform: `translate(${x} ${y})` },
    h('rect', { x: -clientWidth / 2, y: -clientHeight / 2, width: clientWidth, height: clientHeight, rx: 14 }),
    h('text', { class: 'id', y: -4 }, shorten(name, 15)),
    h('text', { y: 16 }, shorten(text, 17)));
}

/** @param {import('./ring.js').Layout} layout */
function middleOf({ places }) {
  const rows = [...places.values()].map(({ y }) => y);
  return { x: 0, y: rows.length > 1 ? rows.reduce((sum, y) => sum + y, 0) / rows.length : 200 };
}

/**
 * The centre of a shard's tile, unless the shard is no longer on the node that got the request.
 * @param {import('./ring.js').Layout} layout @param {import('./ring.js').Shard[]} shards @param {string} [id] @param {string} [node]
 */
function tileOf(layout, shards, id, node) {
  const { size, corners } = tileLayout(layout, shards);
  const corner = corners[shards.findIndex(shard => shard.id === id && shard.node === node)];
  return corner && { x: corner.x + size / 2, y: corner.y + size / 2, size, node };
}

/** Where the line to another point leaves a box. @param {Point} centre @param {number} width @param {number} height @param {Point} other */
function edgeOf(centre, width, height, other) {
  const [dx, dy] = [other.x - centre.x, other.y - centre.y];
  const part = Math.min(1, (width / 2 + 3) / Math.abs(dx), (height / 2 + 3) / Math.abs(dy));
  return { x: centre.x + dx * part, y: centre.y + dy * part };
}

/** The hop to an owner that did not run the request. @param {Point} from @param {Point} to */
function drawBypass(from, to) {
  return h('g', { class: 'bypass' },
    h('line', { x1: from.x, y1: from.y, x2: to.x, y2: to.y }),
    h('text', { x: (2 * from.x + to.x) / 3, y: (2 * from.y + to.y) / 3 + 6 }, '✕ owner bypassed'));
}

/** @param {Point} from @param {Point} to */
function drawArrow(from, to) {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const angle = Math.atan2(to.y - from.y, to.x - from.x) * 180 / Math.PI;
  const d = `M0 -2.5H${length - 15}v-6.5l15 9l-15 9v-6.5H0z`;
  return h('path', { class: 'arrow', d, transform: `translate(${from.x} ${from.y}) rotate(${angle})` });
}
