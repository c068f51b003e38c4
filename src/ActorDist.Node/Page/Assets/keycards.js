import { describeStale, drawLine, drawNote, shorten } from './layers.js';
import { byName } from './model.js';
import { drawBadge } from './moment.js';
import { h } from './render.js';
import { clockOf } from './rewind.js';
import { isOutside } from './ring.js';

// Draws each node's own copy of a key. As in the tour, nodes with the same copy share a tint.

/**
 * @typedef {{ values: { text?: string, hash: string, dot?: string }[], clock: string[], version?: number, ballot?: string,
 *   primaries?: string[], hintsFor?: string[], error?: string }} Copy
 */
/** @typedef {import('./observations.js').Observation<Copy>} SeenCopy */

const tints = 5;
/** How each store ends a difference. @type {Record<string, string>} */
const remedies = {
  register: 'A version counts once a majority has accepted it. A node without a majority can neither read nor write.',
  quorum: 'Once they can reach each other, a read, hinted hand-off or anti-entropy merges them.',
};

/** @param {Map<string, SeenCopy>} copies @param {Record<string, string>} states @param {number} time @param {string} type */
export function drawCopies(copies, states, time, type) {
  const groups = groupsOf(copies);
  return Object.entries(states).map(([name, state]) => {
    const copy = copies.get(name);
    if (!copy) return { name, state, content: [drawLine('no report', 72, 16, 'faint')] };
    const { values, primaries, hintsFor = [] } = copy.value;
    const content = [
      h('g', { class: 'observed', 'data-stale': copy.isStale },
        drawValues(copy.value),
        drawLine(copy.isStale ? describeStale(copy, time) : describeVersion(copy.value, type), 94, 17, 'version')),
      primaries?.includes(name) && drawBadge('primary', 'primary', -4),
      hintsFor.length > 0 && drawBadge('hinted', shorten(`hint for ${hintsFor.join(', ')}`, 18), -4),
      values.length > 1 && drawNote(`${values.length} siblings`),
    ];
    return { name, state, content, tint: groups.findIndex(group => group.includes(name)) % tints };
  });
}

/**
 * @param {Map<string, SeenCopy>} copies @param {string} type @param {string[]} keepers the nodes that should have a copy
 * @param {Record<string, string>} states
 */
export function drawAgreement(copies, type, keepers, states) {
  const fresh = [...copies].filter(([, copy]) => !copy.isStale);
  /** @type {(look: string, headline: string, detail?: string) => import('./render.js').Child} */
  const line = (look, headline, detail) => h('p', { id: 'agreement' }, h('b', { class: look }, `${headline}. `), detail);
  if (fresh.length === 0) return line('', 'No node has reported this key for this moment');
  const groups = groupsOf(copies);
  const error = fresh.map(([, copy]) => copy.value.error).find(Boolean);
  if (groups.length === 0 && error) return line('violated', 'This key cannot be shown', error);
  if (groups.length === 0) return line('', 'No node reports a copy', 'Write a value. Then partition the cluster and write on both sides.');

  const lacking = fresh.filter(([name, copy]) => keepers.includes(name) && !copy.value.error && copy.value.values.length === 0)
    .map(([name]) => name);
  const sides = [...groups, lacking.sort(byName)].filter(names => names.length > 0).map(names => names.join(', '));
  if (sides.length > 1) {
    const remedy = remedies[type] ?? describeMerge(states);
    return line('unknown', `The copies differ: ${sides.join(' ≠ ')}`, remedy);
  }
  const hasSiblings = fresh.some(([, copy]) => copy.value.values.length > 1);
  const advice = 'It has siblings: values whose writers did not see each other. Enter a merged value and press Resolve.';
  return line('held', `The same copy is on ${sides[0]}`, hasSiblings ? advice : '');
}

/** CRDTs spread between members, so a working link is not enough. @param {Record<string, string>} states */
function describeMerge(states) {
  const outside = Object.keys(states).filter(name => isOutside(states[name])).sort(byName);
  if (outside.length === 0) return 'They merge by themselves between members that can reach each other.';
  if (outside.length === 1) return `${outside[0]} is no longer a member, so it merges nothing until it rejoins.`;
  return `${outside.join(', ')} are no longer members, so they merge nothing, even with each other, until they rejoin.`;
}

/**
 * Names the latest write that a last-write-wins merge discarded.
 * A write is lost if the node whose write replaced it had never held it.
 * @param {import('./observations.js').Observations<Copy>} copies @param {string} type @param {number} time
 */
export function drawLostWrites(copies, type, time) {
  /** @param {import('./observations.js').Span<Copy>} span */
  const writeOf = ({ at, value }) => {
    const stamp = stampOf(value.clock, type);
    return stamp && at <= time ? [{ ...stamp, at, text: value.values[0]?.text ?? '' }] : [];
  };
  const stamped = new Map([...copies.spans].map(([node, spans]) => [node, spans.flatMap(writeOf)]));
  const losses = [...stamped].flatMap(([node, held]) => held.slice(1).map((winner, i) => ({ node, lost: held[i], winner })))
    .filter(({ node, lost, winner }) => lost.writer === node && winner.writer !== node
      && stamped.get(winner.writer)?.every(seen => seen.writer !== node || seen.time !== lost.time));
  const latest = losses.sort((a, b) => a.winner.at - b.winner.at).at(-1);
  if (!latest) return null;
  const quote = (/** @type {typeof latest.lost} */ write) => `“${shorten(write.text, 30)}” (${describeStamp(write)})`;
  return h('p', { id: 'lost-write' }, h('b', { class: 'violated' }, `${quote(latest.lost)} is lost. `),
    `${quote(latest.winner)} has the later timestamp, so the merge kept only that.`);
}

/**
 * One node's copy without abbreviations.
 * @param {string} name @param {SeenCopy | undefined} copy @param {number} time @param {string} type
 */
export function drawWholeCopy(name, copy, time, type) {
  const { values = [], clock = [], version, error } = copy?.value ?? {};
  const stamp = stampOf(clock, type);
  const facts = [
    copy?.isStale && describeStale(copy, time),
    stamp ? `written by ${describeStamp(stamp)}` : clock.length > 0 && `clock {${clock.join(', ')}}`,
    version && `version ${version}`,
  ];
  const absence = copy ? 'It has no copy.' : 'It has not reported.';
  return h('div', { id: 'key-copy', tabindex: 0, role: 'region', 'aria-label': 'Copy on the selected node' },
    h('p', {}, h('b', {}, `Copy on ${name} `), h('span', { class: 'quiet' }, facts.filter(Boolean).join(', '))),
    values.length === 0 && h('p', { class: 'quiet' }, error ?? absence),
    values.map(({ text = '(deleted)', dot }) => h('p', {}, h('samp', {}, text), dot && h('span', { class: 'quiet' }, ` dot ${dot}`))));
}

/** The nodes that have a copy now, grouped by equal copies. @param {Map<string, SeenCopy>} copies */
function groupsOf(copies) {
  /** @type {Map<string, string[]>} */
  const groups = new Map();
  for (const [name, { value, isStale }] of [...copies].sort(([a], [b]) => byName(a, b))) {
    if (isStale || value.values.length === 0) continue;
    const identity = JSON.stringify([value.values, value.clock, value.version]);
    groups.set(identity, [...groups.get(identity) ?? [], name]);
  }
  return [...groups.values()];
}

/** @param {Copy} copy */
function drawValues({ values, error }) {
  const texts = values.map(({ text }) => text ?? '(deleted)');
  if (texts.length === 0) return [drawLine(error ? 'cannot be read' : 'no copy', 68, 16, 'faint')];
  if (texts.length === 1) return [drawLine(texts[0], 64, 24, 'holds')];
  return [drawLine(texts[0], 50, 19, 'holds'), drawLine(texts.slice(1).join(' | '), 71, 19, 'holds')];
}

/** A last-write-wins register has one writer and one timestamp, not a vector clock. @param {string[]} clock @param {string} type */
function stampOf(clock, type) {
  const [, writer, time] = (type === 'lww-register' && /^(.*):(\d+)$/.exec(clock[0] ?? '')) || [];
  return time ? { writer: writer.replace(/#-?\d+/, '′'), time: Number(time) } : undefined;
}

/** @param {{ writer: string, time: number }} stamp */
const describeStamp = ({ writer, time }) => `${writer} at ${clockOf(time)}.${String(time % 1000).padStart(3, '0')}`;

/** A prime marks an earlier process of a node. @param {Copy} copy @param {string} type */
function describeVersion({ version, clock }, type) {
  if (version) return `version ${version}`;
  const stamp = stampOf(clock, type);
  if (stamp) return describeStamp(stamp);
  return clock.length > 0 ? `{${clock.map(entry => entry.replace(/#-?\d+/, '′')).join(', ')}}` : '';
}
