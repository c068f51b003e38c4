import { byName } from './model.js';
import { h } from './render.js';

// The rise of phi during a node's silence, one curve for each observer. The nodes record it, so the layer need not be open meanwhile.

/** @typedef {import('./gossip.js').Silence} Silence */
/** @typedef {{ node: string, since: number, until: number, silences: Silence[] }} Episode One node's silence, as its observers saw it. */

const [left, right, top, bottom] = [30, 590, 18, 104];
const mostCurves = 5;
/** A silence counts as ongoing for this long after its last report. */
const reportGap = 2000;

/** @param {Silence[]} silences @param {number} time @param {string} selected decides between nodes that are silent at once */
export function drawPhiCurves(silences, time, selected) {
  const episode = chooseEpisode(silences, Math.min(time, Date.now()), selected);
  if (!episode) return null;

  const { node } = episode;
  const shown = episode.silences.toSorted((a, b) => byName(a.observer, b.observer)).slice(0, mostCurves);
  const threshold = Math.max(...shown.map(each => each.threshold));
  const longestRise = Math.max(...shown.flatMap(each => each.curve.map(point => point.silentMs)));
  const tick = Math.max(1, Math.ceil(longestRise / 4000));
  const span = 5000 * tick;
  const x = (/** @type {number} */ silentMs) => Math.round(left + (right - left) * Math.min(silentMs, span) / span);
  const y = (/** @type {number} */ phi) => Math.round(bottom - (bottom - top) * phi / threshold);
  /** The curve ends at the threshold, and stays there while the node is silent. @param {Silence} silence */
  const pointsOf = ({ since, until, curve }) => [...curve, { silentMs: until - since, phi: peakOf(curve) }]
    .map(({ silentMs, phi }) => `${x(silentMs)},${y(phi)}`).join(' ');
  const names = shown.map(({ observer }, i) => h('samp', { class: `series${i}` }, observer));
  return h('figure', { id: 'phi-curves', 'data-node': node },
    h('figcaption', {}, h('b', {}, `Phi of ${node} after its last heartbeat, as seen by`), names),
    h('svg', { viewBox: `0 0 600 ${bottom + 20}`, role: 'img', 'aria-label': `Phi of ${node} over time` },
      h('path', { class: 'axis', d: `M${left} ${top}V${bottom}H${right}` }),
      h('path', { class: 'limit', d: `M${left} ${top}H${right}` }),
      h('text', { class: 'limit', x: left + 4, y: top - 5 }, `threshold ${threshold}`),
      h('text', { x: 12, y: bottom + 4 }, '0'),
      [0, 1, 2, 3, 4].map(i => h('text', { x: x(i * tick * 1000), y: bottom + 17 }, `${i * tick} s`)),
      shown.map((silence, i) => h('polyline', { class: `series${i}`, points: pointsOf(silence) }))));
}

/**
 * The silence to draw at a time. A late heartbeat that leaves phi flat never hides a rise. A node that wakes from a pause misses all
 * others, which says nothing about them, so a silence that several observers noticed comes first.
 * @param {Silence[]} silences @param {number} time @param {string} selected
 */
export function chooseEpisode(silences, time, selected) {
  const past = silences.filter(({ since }) => since <= time).map(silence => cutAt(silence, time));
  const ranked = episodesOf(past).flatMap(episode => {
    const hasRisen = episode.silences.some(({ curve }) => peakOf(curve) >= 1);
    const isOngoing = time - episode.until < reportGap;
    const isShared = episode.silences.length > 1;
    const merits = [hasRisen && isOngoing, hasRisen, isShared, isOngoing && episode.node === selected];
    const score = merits.reduce((sum, merit) => 2 * sum + Number(merit), 0);
    return hasRisen || isOngoing ? [{ episode, score }] : [];
  });
  return ranked.sort((a, b) => b.score - a.score || b.episode.since - a.episode.since).at(0)?.episode;
}

/** @param {Silence['curve']} curve */
const peakOf = curve => curve.at(-1)?.phi ?? 0;

/** @param {Silence} silence @param {number} time @returns {Silence} */
function cutAt(silence, time) {
  const curve = silence.curve.filter(({ silentMs }) => silence.since + silentMs <= time);
  return { ...silence, until: Math.min(silence.until, time), curve };
}

/** Groups the overlapping silences of each node. @param {Silence[]} silences */
function episodesOf(silences) {
  /** @type {Episode[]} */
  const episodes = [];
  for (const silence of silences.toSorted((a, b) => a.since - b.since)) {
    const { node, since, until, observer } = silence;
    const open = episodes.findLast(episode => episode.node === node && since < episode.until);
    if (!open || open.silences.some(other => other.observer === observer)) {
      episodes.push({ node, since, until, silences: [silence] });
      continue;
    }
    open.until = Math.max(open.until, until);
    open.silences.push(silence);
  }
  return episodes;
}
