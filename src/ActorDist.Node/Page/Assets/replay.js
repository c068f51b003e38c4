import { GossipRecord } from './gossip.js';
import { drawAgreement, drawCopies, drawLostWrites, drawWholeCopy } from './keycards.js';
import { startProjector } from './look.js';
import { Observations } from './observations.js';
import { find, h, render } from './render.js';
import { Rewind } from './rewind.js';
import { Run } from './run.js';
import { Screen } from './screen.js';

// Plays the run that is saved in its own file, without a cluster or a network.

/** @typedef {import('./save.js').SavedRun} SavedRun */

const frameMs = 100;
/** Playback skips ahead after nothing has changed for this long. */
const longestRest = 3000;
const lead = 500;

/** The Key layer of a saved run: the keys that the page had shown. */
class SavedKeys {
  #keys;
  #index;

  /** @param {import('./save.js').SavedKey[]} keys */
  constructor(keys) {
    this.#keys = keys.map(key => ({ ...key, copies: observationsOf(key.copies) }));
    this.#index = keys.length - 1;
  }

  get times() { return this.#keys[this.#index]?.copies.times ?? []; }

  /** @type {import('./key.js').KeyLayer['draw']} */
  draw = (states, { time, selected }) => {
    const key = this.#keys[this.#index];
    const legend = h('p', { class: 'legend' }, 'Each card shows that node’s own copy. Equal copies share a colour.');
    if (!key) return { cards: drawCopies(new Map(), states, time, ''), legend, caption: ['No key was watched in this run.'], panel: [] };
    const copies = key.copies.at(time, states);
    const onchange = (/** @type {Event} */ event) => { this.#index = /** @type {HTMLSelectElement} */ (event.target).selectedIndex; };
    const options = this.#keys.map(({ type, name }, value) => h('option', { value: String(value) }, `${type}: ${name}`));
    return {
      cards: drawCopies(copies, states, time, key.type),
      legend,
      caption: [drawAgreement(copies, key.type, key.keepers, states), drawLostWrites(key.copies, key.type, time)],
      panel: [
        h('label', {}, h('b', {}, 'Key '), h('select', { id: 'saved-key', value: this.#index, onchange }, options)),
        drawWholeCopy(selected, copies.get(selected), time, key.type),
      ],
    };
  };
}

/** @param {[string, import('./save.js').Spans][]} spans */
const observationsOf = spans => Object.assign(new Observations(), { spans: new Map(spans) });

/** @param {SavedRun} saved */
function play(saved) {
  const { shardCount, isLab = true, replicaSets = [], writes = [], application = '' } = saved;
  const run = Object.assign(new Run(), { shardCount, isLab, replicaSets, writes, application });
  run.take(saved.history);
  const gossip = new GossipRecord(() => Promise.reject(new Error('A saved run asks no node.')));
  gossip.views = observationsOf(saved.views ?? []);
  gossip.detectors = observationsOf(saved.detectors ?? []);
  gossip.silences = saved.silences ?? [];
  for (const report of saved.gossipReports ?? []) gossip.take(report.node, report, report.now);

  const nodes = Object.keys(run.history.last.states);
  const select = (/** @type {string} */ node) => { scene.selected = node; };
  const scene = { gossip, key: new SavedKeys(saved.keys ?? []), selected: nodes[0] ?? '', select };
  const rewind = new Rewind(() => screen.draw(scene), run.now);
  const screen = new Screen(run, rewind);
  startProjector();
  render(find('#recorded'), [`A recording of ${nodes.length} real nodes, made on ${new Date(run.now).toLocaleDateString('en-CA')}.`]);
  rewind.go(run.history.start, true);
  setInterval(() => {
    const { time } = rewind;
    const changes = [...screen.stops(scene), ...[...run.steps, ...run.seconds].map(({ at }) => at)].sort((a, b) => a - b);
    const next = changes.find(at => at > time) ?? run.now;
    const isIdle = time - (changes.findLast(at => at <= time) ?? 0) > longestRest && next - time > lead;
    if (rewind.isPlaying && isIdle) rewind.go(next - lead, true);
    else screen.draw(scene);
  }, frameMs);
}

const saved = JSON.parse(find('#data').textContent);
if (saved) play(saved);
else render(find('main'), ['This page holds no run. Press “Save this run” on the dashboard.']);
