// A recorded run, and its state at any moment. Mark.cs in the lab defines the marks. Times are in seconds.

/**
 * @typedef {{ at: number, kind: string, subject: string, target: string, text: string, detail?: string, value?: number, until?: number,
 *   rows?: import('./sequence.js').Row[] }} Mark
 */
/** @typedef {{ what: string, from: number, to: number, notMade?: string, shape?: { effect: string, targets: string[] } }} Fault */
/** @typedef {{ store: string, model: string, sentence: string, operations: Mark[] }} Violation */
/** @typedef {{ seconds: number, what: string, detail: string }} RunEvent */
/** @typedef {{ nodes: string[], marks: Mark[], events: RunEvent[], faults: Fault[], violations: Violation[] }} Playback */

/** @param {Iterable<string>} names */
export const sortedNames = names => [...new Set(names)].sort(new Intl.Collator('en', { numeric: true }).compare);

/** @param {Mark[]} marks @param {(mark: Mark) => string} keyOf */
export function groupMarks(marks, keyOf) {
  /** @type {Map<string, Mark[]>} */
  const groups = new Map();
  for (const mark of marks) {
    const group = groups.get(keyOf(mark));
    if (group) group.push(mark); else groups.set(keyOf(mark), [mark]);
  }
  return groups;
}

/**
 * Counts shards as the picture draws them. Nodes report at different times, so a shard that two of them list belongs to the later one.
 * @param {Mark[]} marks
 */
function shardBars(marks) {
  /** @type {Map<string, string[]>} */
  const hosted = new Map();
  return marks.filter(mark => mark.kind === 'shards').flatMap(({ at, subject, text }) => {
    const listed = text.split(' ').filter(Boolean);
    for (const [node, shards] of hosted) hosted.set(node, shards.filter(shard => !listed.includes(shard)));
    hosted.set(subject, listed);
    return [...hosted].map(([target, shards]) => ({ at, kind: 'bar', subject: 'Shards per node', target, text: '', value: shards.length }));
  });
}

/** @param {Mark} mark */
const isPanel = mark => ['point', 'bar', 'reply', 'operation', 'models'].includes(mark.kind) || (mark.kind === 'sequence' && mark.value === 1);

export class Recording {
  #byKind;

  /** @param {Playback} playback @param {number} now how far a run that is still going has come */
  constructor({ nodes, marks, events, faults, violations }, now = 0) {
    this.isNarrated = marks.some(mark => mark.kind === 'caption');
    const captions = this.isNarrated ? []
      : events.map(event => ({ at: event.seconds, kind: 'caption', subject: `${event.what}: ${event.detail}`, target: '', text: '' }));
    /** @type {Mark[]} */
    const all = [...marks, ...captions, ...shardBars(marks)].sort((a, b) => a.at - b.at);
    this.#byKind = groupMarks(all, mark => mark.kind);
    this.faults = faults.filter(fault => !fault.notMade);
    this.violations = violations;
    this.nodes = sortedNames([...nodes, ...this.all('process').map(mark => mark.subject)]);
    /** The charts and lists, in the order of their first marks. */
    this.panels = [...groupMarks(all.filter(isPanel), mark => (mark.kind === 'sequence' ? mark.kind : mark.kind + mark.subject)).values()];
    this.start = Math.min(all[0]?.at ?? 0, ...this.faults.map(fault => fault.from));
    this.end = this.all('end')[0]?.at ?? [...all, ...violations.flatMap(each => each.operations)]
      .reduce((last, mark) => Math.max(last, mark.until ?? mark.at), Math.max(now, ...this.faults.map(fault => fault.to)));
    /** The moments at which something changes, for stepping. */
    this.stops = [
      ...all.filter(mark => mark.kind !== 'point').map(mark => (mark.kind === 'operation' ? mark.until ?? mark.at : mark.at)),
      ...this.faults.flatMap(fault => [fault.from, fault.to]),
    ].sort((a, b) => a - b);
  }

  /** @param {string} kind */
  all(kind) { return this.#byKind.get(kind) ?? []; }

  /** The newest mark up to a time. @param {string} kind @param {number} time @param {string} [subject] @param {string} [target] */
  latest(kind, time, subject, target) {
    return this.all(kind).findLast(mark => mark.at <= time && (!subject || mark.subject === subject) && (!target || mark.target === target));
  }

  /** @param {number} time */
  faultsAt(time) { return this.faults.filter(fault => fault.from <= time && time <= fault.to); }

  /** The fault on a node or on a link such as `n1>n2`. Of several, the most severe. @param {string} target @param {number} time */
  effect(target, time) {
    const effects = this.faultsAt(time).flatMap(({ shape }) => (shape?.targets.includes(target) ? [shape.effect] : []));
    return effects.find(effect => effect === 'cut' || effect === 'dead') ?? effects.at(-1);
  }

  /** The true state of a node, or what an observer believes about it. @param {string} node @param {number} time @param {string} observer */
  state(node, time, observer = '') {
    if (observer && observer !== node) return this.latest('sees', time, observer, node)?.text ?? 'unknown';
    // A fault that was recorded without its targets may have hit any node.
    const unsampled = this.faultsAt(time).some(fault => !fault.shape) ? 'unknown' : 'up';
    return this.effect(node, time) ?? this.latest('process', time, node)?.text ?? unsampled;
  }

  /** The position of a time in the run, from 0 to 1. @param {number} time */
  fraction(time) { return this.end > this.start ? Math.min(1, (time - this.start) / (this.end - this.start)) : 1; }

  /** @param {number} time */
  clock(time) { return this.end < 1 ? `${(time * 1000).toFixed(0)} ms` : `${time.toFixed(1)} s`; }
}
