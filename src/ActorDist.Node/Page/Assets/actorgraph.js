import { byName } from './model.js';

// Chooses the rows and arrows of the Actors layer from the nodes' reports. It draws nothing.

/** @typedef {{ type: string, isAkkas: boolean, count?: number, mailbox?: number, perSecond?: number, restarts?: number }} ActorRow */
/**
 * @typedef {{ fromNode: string, from: string, message: string, to: string, count: number, perSecond: number, isFromAkka: boolean,
 *   isToAkka: boolean, isAkkas: boolean }} MessageRow
 */
/** @typedef {{ region: string, shard: string, entities: number }} ShardRow */
/** @typedef {{ actors: ActorRow[], messages?: MessageRow[], shards: ShardRow[], gaps: string[] }} Report */
/** @typedef {MessageRow & { toNode: string }} Flow */
/** @typedef {{ node: string, showsAkka: boolean, type: string }} Focus `type` limits the arrows to one row, unless it is empty. */
/**
 * @typedef {object} Arrow All messages from one row to another. One of the two is on the node in focus.
 * @property {'within' | 'out' | 'in'} way
 * @property {string} from
 * @property {string} to
 * @property {string[]} peers the other nodes
 * @property {string[]} messages
 * @property {number} count
 * @property {number} perSecond
 */

/** The row that stands for all of Akka's own actors while they are hidden. */
export const akkaRow = '(Akka)';
export const deadLetterRow = '(dead letters)';

const mostWithin = 20;
const mostBetween = 14;
const mostRows = 24;
/** Without arrows, a long card is still easy to read. */
const mostRowsAlone = 120;
const firstRows = ['(outside)', '(timer)', akkaRow];

/** @template T @param {T[]} items @param {(item: T) => number} figure */
const sum = (items, figure) => items.reduce((total, item) => total + figure(item), 0);

/** @param {string} type @param {boolean} isAkkas @param {Focus} focus */
const rowName = (type, isAkkas, focus) => (isAkkas && !focus.showsAkka ? akkaRow : type);

/** The messages to and from the node in focus, the most frequent first. @param {Map<string, Report>} reports @param {Focus} focus */
export function flowsOf(reports, focus) {
  const isOfType = (/** @type {Flow} */ flow) =>
    [rowName(flow.from, flow.isFromAkka, focus), rowName(flow.to, flow.isToAkka, focus)].includes(focus.type);
  return [...reports].flatMap(([toNode, report]) => (report.messages ?? []).map(row => ({ ...row, toNode })))
    .filter(flow => [flow.fromNode, flow.toNode].includes(focus.node))
    .filter(flow => focus.showsAkka || !flow.isAkkas)
    .filter(flow => focus.type === '' || isOfType(flow))
    .sort((a, b) => b.count - a.count);
}

/** The busiest arrows, in an order that does not change with their counts. @param {Flow[]} flows @param {Focus} focus */
export function arrowsOf(flows, focus) {
  /** @type {Map<string, Arrow>} */
  const arrows = new Map();
  for (const flow of flows) {
    const from = rowName(flow.from, flow.isFromAkka, focus);
    const to = rowName(flow.to, flow.isToAkka, focus);
    const way = wayOf(flow, focus.node);
    if (way === 'within' && from === akkaRow && to === akkaRow) continue;
    const key = JSON.stringify([way, from, to]);
    const arrow = arrows.get(key) ?? { way, from, to, peers: [], messages: [], count: 0, perSecond: 0 };
    const peers = [flow.fromNode, flow.toNode].filter(node => node !== focus.node);
    arrow.peers = [...new Set([...arrow.peers, ...peers])].sort(byName);
    arrow.messages = [...new Set([...arrow.messages, flow.message])].sort(byName);
    arrow.count += flow.count;
    arrow.perSecond += flow.perSecond;
    arrows.set(key, arrow);
  }
  const ranked = [...arrows.values()].sort((a, b) => b.count - a.count);
  const within = ranked.filter(arrow => arrow.way === 'within').slice(0, mostWithin);
  const between = ranked.filter(arrow => arrow.way !== 'within').slice(0, mostBetween);
  const shown = [...within, ...between].sort((a, b) => byRow(a.from, b.from) || byRow(a.to, b.to));
  return { arrows: shown, omitted: ranked.length - shown.length };
}

/**
 * The rows of one card. Those at the end of an arrow are always there.
 * @param {string} node @param {Report | undefined} report @param {Arrow[]} arrows @param {Focus} focus
 */
export function rowsOf(node, report, arrows, focus) {
  const ends = new Set(arrows.flatMap(arrow => endsOn(node, arrow, focus)));
  const actors = (report?.actors ?? []).map(row => ({ ...row, type: rowName(row.type, row.isAkkas, focus) }));
  const types = new Set([...ends, ...actors.map(row => row.type)]);
  const rows = [...types].map(type => mergeRows(type, actors.filter(row => row.type === type)));
  const rank = (/** @type {ActorRow} */ row) => Number(ends.has(row.type)) * 2 + Number(!row.isAkkas);
  const load = (/** @type {ActorRow} */ row) => (row.count ?? 0) + (row.mailbox ?? 0) + (row.restarts ?? 0);
  rows.sort((a, b) => rank(b) - rank(a) || load(b) - load(a) || byName(a.type, b.type));
  const most = report?.messages ? mostRows : mostRowsAlone;
  const kept = rows.slice(0, Math.max(most, ends.size)).sort((a, b) => byRow(a.type, b.type));
  return { rows: kept, omitted: rows.length - kept.length };
}

/** @param {Flow} flow @param {string} node @returns {Arrow['way']} */
function wayOf({ fromNode, toNode }, node) {
  if (fromNode === toNode) return 'within';
  return fromNode === node ? 'out' : 'in';
}

/** @param {string} node @param {Arrow} arrow @param {Focus} focus */
function endsOn(node, { way, from, to, peers }, focus) {
  if (node === focus.node) return { within: [from, to], out: [from], in: [to] }[way];
  if (!peers.includes(node)) return [];
  return way === 'out' ? [to] : [from];
}

/** A figure that no row has stays absent, because zero would be a claim. @param {string} type @param {ActorRow[]} rows */
function mergeRows(type, rows) {
  /** @param {'count' | 'mailbox' | 'perSecond' | 'restarts'} name */
  const total = name => (rows.some(row => typeof row[name] === 'number') ? sum(rows, row => row[name] ?? 0) : undefined);
  const isAkkas = rows.length > 0 && rows.every(row => row.isAkkas);
  return { type, isAkkas, count: total('count'), mailbox: total('mailbox'), perSecond: total('perSecond'), restarts: total('restarts') };
}

/** Requests enter at the top of a card, and dead letters are at the bottom. @param {string} a @param {string} b */
function byRow(a, b) {
  /** @param {string} type */
  const place = type => (firstRows.includes(type) ? firstRows.indexOf(type) : firstRows.length + Number(type === deadLetterRow));
  return place(a) - place(b) || byName(a, b);
}
