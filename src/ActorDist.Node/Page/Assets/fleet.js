import { shorten } from './layers.js';
import { byName } from './model.js';
import { h } from './render.js';

// One scaling group's servers, as the cloud lists them.

/** @typedef {{ id: string, status: string, pid?: number }} Server */
/**
 * @typedef {{ at: number, name: string, hasRealServers: boolean, servers: Server[], deleted: { id: string, at: number }[],
 *   problem?: string }} GroupFrame
 */

const mostDrawn = 48;
const mostDeleted = 6;
/** The number of servers that the first request of the story asks for. */
const firstSize = 6;
/** @type {Record<string, string>} */
const statusWords = { ACTIVE: 'running', BUILD: 'building', HARD_REBOOT: 'booting', ERROR: 'failed' };

/** @param {GroupFrame[]} frames @param {number} time */
const groupAt = (frames, time) => frames.findLast(({ at }) => at <= time) ?? frames.at(0);

/** @param {GroupFrame[]} frames @param {number} time */
export function drawFleet(frames, time) {
  const frame = groupAt(frames, time);
  if (!frame) return [];
  const { name, servers, hasRealServers, problem } = frame;
  const deleted = recentlyDeleted(frames, frame).map(({ id }) => ({ id, status: 'DELETED' }));
  const tiles = [...deleted.slice(-mostDeleted), ...servers];
  const source = hasRealServers ? 'real processes, read from the cloud' : 'read from the simulated cloud';
  const note = problem ?? (tiles.length === 0 && `“Remove two” first fills the group web to ${firstSize} servers.`);
  return [
    h('div', { class: 'fleet-head' },
      h('h2', {}, h('strong', { id: 'server-count' }, String(servers.length)),
        ` server${servers.length === 1 ? '' : 's'} in ${shorten(name, 24)}`),
      deleted.length > 0 && h('b', { id: 'deleted-count' }, `${deleted.length} deleted`),
      h('span', { class: 'quiet' }, source)),
    ...drawServers(tiles, tiles.length === 0 ? firstSize : 0),
    note && h('p', { class: problem ? 'unknown' : 'quiet first-hint' }, note),
  ];
}

/** @param {Server[]} servers @param {number} missing the number of empty places to draw after them */
export function drawServers(servers, missing) {
  const drawn = servers.slice(0, mostDrawn).sort((a, b) => byName(a.id, b.id)).map(drawServer);
  const vacancies = Array.from({ length: Math.max(0, Math.min(missing, mostDrawn - drawn.length)) }, drawVacancy);
  return [
    h('ul', { class: drawn.length + vacancies.length > 10 ? 'servers many' : 'servers' }, drawn, vacancies),
    servers.length > mostDrawn && h('p', { class: 'quiet' }, `${servers.length - mostDrawn} more are not drawn.`),
  ];
}

/** The servers that were deleted since the group last got a new one. @param {GroupFrame[]} frames @param {GroupFrame} frame */
function recentlyDeleted(frames, frame) {
  const grewAt = growthTimes(frames.filter(({ name, at }) => name === frame.name && at <= frame.at)).at(-1) ?? 0;
  return frame.deleted.filter(({ at }) => at >= grewAt);
}

/** The times at which a group got a new server. @param {GroupFrame[]} frames of one group */
export function growthTimes(frames) {
  return frames.slice(1).filter(({ servers }, i) => {
    const earlier = new Set(frames[i].servers.map(({ id }) => id));
    return servers.some(({ id }) => !earlier.has(id));
  }).map(({ at }) => at);
}

const drawRack = () => [0, 1, 2].map(row => h('g', { transform: `translate(0 ${row * 14})` },
  h('rect', { x: 2, y: 2, width: 44, height: 12, rx: 3 }), h('circle', { cx: 10, cy: 8, r: 2.2 }), h('path', { d: 'M24 8h16' })));

const drawVacancy = () => h('li', { class: 'vacant', 'aria-hidden': 'true' }, h('svg', { viewBox: '0 0 48 44' }, drawRack()));

/** @param {Server} server */
function drawServer({ id, status, pid }) {
  const word = statusWords[status] ?? status.toLowerCase();
  const title = `${id}: ${word}${pid ? `, pid ${pid}` : ''}`;
  return h('li', { 'data-server': id, 'data-status': status, title },
    h('svg', { viewBox: '0 0 48 44', role: 'img', 'aria-label': title },
      drawRack(),
      status === 'DELETED' && h('path', { class: 'cross', d: 'M10 8l28 28M38 8l-28 28' })),
    h('b', {}, id.replace(/-0+/, '-')), h('span', {}, word));
}
