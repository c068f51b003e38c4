import { call, reasonOf } from './call.js';
import { isRunning, repairOf } from './condition.js';
import { demoPrefix } from './demokeys.js';
import { healCall, isConfirmed, partitionCall } from './faults.js';
import { drawCaption, Presses } from './guide.js';
import { describeStale, drawLine, nodesToAsk, showNewest } from './layers.js';
import { LockLesson } from './locklesson.js';
import { drawMoment } from './moment.js';
import { NodePoller, Observations } from './observations.js';
import { find, h, render } from './render.js';
import { isAbsent } from './ring.js';
import { drawClients } from './route.js';
import { adviseOn, cutLabel, sidesOf } from './sides.js';
import { drawSteps, mergeSteps } from './steps.js';
import { StoresLesson } from './storeslesson.js';
import { baseOf } from './story.js';
import { TextLesson } from './textlesson.js';
import { TransferLesson } from './transferlesson.js';
import { whileShown } from './views.js';

// The Data view: one lesson at a time, at `#data/NAME`, or the list of keys at `#data/keys`.

/** @import { Lesson, Sides } from './lessonparts.js' */
/** @typedef {{ lesson: Lesson, cards: Observations<string[]>, steps: import('./steps.js').Step[], openedAt?: number }} Opened */

const pollInterval = 700;
const keptSteps = 100;
const tints = 5;
/** A fault's button stays busy until the drawing shows it, or for this long. */
const longestFaultMs = 5000;

export class DataView {
  /** @type {Record<string, Opened>} */
  #lessons;
  #presses = new Presses(() => this.draw());
  #poller = new NodePoller();
  #error = '';
  #source;
  #connection;

  /** @param {import('./source.js').Source} source @param {import('./connection.js').Connection} connection */
  constructor(source, connection) {
    this.#source = source;
    this.#connection = connection;
    this.#lessons = {
      stores: this.#open(StoresLesson), lock: this.#open(LockLesson), transfer: this.#open(TransferLesson), text: this.#open(TextLesson),
    };
    addEventListener('hashchange', () => {
      // The page has one drawing of the nodes at a time.
      if (document.body.dataset.shows === 'data') this.draw();
      else render(find('#lesson-ring'), []);
    });
    whileShown(['data'], 100, async () => this.#pollCards());
    whileShown(['data'], pollInterval, async () => this.#sides.near && await this.#current?.lesson.refresh?.(this.#sides));
  }

  draw() {
    const opened = this.#current;
    const titles = [...Object.entries(this.#lessons).map(([name, { lesson }]) => [name, lesson.title]), ['keys', 'All keys']];
    render(find('#lesson-tabs'), titles.map(([name, title]) =>
      h('a', { href: `#data/${name}`, 'aria-current': name === this.#name && 'true' }, title)));
    find('#key-list').hidden = opened !== undefined;
    find('#lesson').hidden = opened === undefined;
    find('#lesson').dataset.lesson = this.#name;
    if (opened) this.#drawLesson(opened, this.#sides);
  }

  get #name() {
    const name = location.hash.split('/')[1];
    return name === 'keys' || Object.hasOwn(this.#lessons, name) ? name : 'stores';
  }

  /** @returns {Opened | undefined} */
  get #current() { return this.#lessons[this.#name]; }

  get #sides() {
    const { history, model } = this.#source;
    const own = model.processes ? undefined : this.#connection.node;
    return sidesOf(history.last, this.#source.replicasAt(Infinity), model.features.includes('faults'), own);
  }

  /** @param {new (bench: import('./lessonparts.js').Bench) => Lesson} LessonType @returns {Opened} */
  #open(LessonType) {
    const { model } = this.#source;
    /** @type {Opened} */
    const opened = {
      lesson: new LessonType({
        baseOf: node => (!model.processes && node === this.#connection.node ? this.#connection.base : baseOf(model, node)),
        log: (kind, text, outcome) => {
          opened.steps = [...opened.steps, { at: Date.now(), kind, node: '', text, outcome, isFault: false }].slice(-keptSteps);
        },
      }),
      cards: new Observations(),
      steps: [],
    };
    return opened;
  }

  #pollCards() {
    const opened = this.#current;
    const { frame: { states }, near, far } = this.#sides;
    if (!opened) return;
    const { model } = this.#source;
    const running = Object.keys(states).filter(name => isRunning(states[name]) && baseOf(model, name));
    this.#poller.poll(nodesToAsk(running, [near, far]), pollInterval, async node => {
      const lines = await opened.lesson.readCard(node);
      if (lines) opened.cards.add(node, lines, Date.now());
    });
  }

  /** @param {Opened} opened @param {Sides} sides */
  #drawLesson(opened, sides) {
    const { lesson } = opened;
    const { frame, replicas } = sides;
    opened.openedAt ??= Date.now();
    const seen = opened.cards.at(Infinity, frame.states);
    const fresh = new Map([...seen].filter(([, card]) => !card.isStale).map(([node, card]) => [node, card.value]));
    const isUsable = sides.near !== '' && replicas.length > 0 && !this.#connection.isElsewhere;
    const actions = lesson.actions(sides).map(action => ({ ...action, isEnabled: action.isEnabled && isUsable }));
    const faults = this.#faultActions(lesson, sides);
    const advice = adviseOn(lesson.narrate(sides, fresh), sides);
    const isOffered = [...actions, ...faults].some(({ label, isEnabled }) => isEnabled && label === advice.next);
    const next = isOffered && !this.#presses.isBusy ? advice.next : undefined;

    render(find('#lesson-buttons'), [
      h('div', { class: 'group' }, (isUsable ? actions : []).map(action => this.#presses.draw(action, next))),
      h('div', { class: 'group faults' }, faults.map(action => this.#presses.draw(action, next))),
      h('p', { id: 'lesson-error', class: 'violated', role: 'alert' }, this.#error),
    ]);
    render(find('#lesson-caption'), drawCaption({ fact: advice.fact, next }));
    const overlay = (/** @type {import('./ring.js').Layout} */ layout) => drawClients(layout, lesson.clients(sides));
    render(find('#lesson-ring'), [drawMoment({ ...frame, shards: [] }, { replicas, cards: drawCards(seen, frame.states), overlay })]);
    render(find('#lesson-legend'), [lesson.legend]);
    render(find('#lesson-panel'), isUsable ? lesson.drawPanel(sides) : []);
    this.#drawSteps(opened);
  }

  /** @param {Opened} opened */
  #drawSteps({ steps, openedAt = 0 }) {
    const faults = this.#source.steps.filter(({ at, isFault }) => isFault && at >= openedAt);
    const all = mergeSteps([...steps, ...faults].sort((a, b) => a.at - b.at));
    const hint = h('li', { class: 'quiet' }, `The lessons write only to keys that start with “${demoPrefix}”`);
    render(find('#lesson-steps'), all.length > 0 ? drawSteps(all) : [hint]);
    showNewest(find('#lesson-steps'));
  }

  /** @param {Lesson} lesson @param {Sides} sides @returns {import('./guide.js').Action[]} */
  #faultActions(lesson, sides) {
    const { isLab } = this.#source;
    const { frame, far, canCut, hasFaults } = sides;
    const alive = Object.keys(frame.states).filter(name => !isAbsent(frame.states[name]));
    const hasBrokenLinks = Object.keys(frame.links).length > 0;
    /** @type {(id: string, label: string, isEnabled: boolean, sent: import('./faults.js').Call, hasEffect: () => boolean) => any} */
    const action = (id, label, isEnabled, sent, hasEffect) => ({
      id: `lesson-${id}`, label, isEnabled: isEnabled && !this.#connection.isElsewhere, run: () => this.#inject(label, sent, hasEffect),
    });
    const offersLinks = hasFaults && sides.replicas.length > 0 && (lesson.usesPartition || hasBrokenLinks);
    return [
      offersLinks && action('cut', cutLabel(sides), canCut, partitionCall(isLab, [far], alive), () => this.#sides.cutOff.length > 0),
      offersLinks && action('heal', 'Heal', hasBrokenLinks, healCall(isLab), () => this.#sides.cutOff.length === 0),
      isLab && repairOf(frame) === 'Repair' && action('repair', 'Repair', true, ['POST', '/lab/repair'], () => true),
    ].filter(Boolean);
  }

  /** @param {string} label @param {import('./faults.js').Call} sent @param {() => boolean} hasEffect */
  async #inject(label, [method, path, body], hasEffect) {
    if (!isConfirmed(this.#source.model, label)) return;
    const reply = await call(method, path, body);
    this.#error = reply.outcome === 'done' ? '' : `${label} did not complete: ${reasonOf(reply)}.`;
    const deadline = Date.now() + longestFaultMs;
    while (!this.#error && !hasEffect() && Date.now() < deadline) await new Promise(done => setTimeout(done, 100));
  }
}

/** @param {Map<string, import('./observations.js').Observation<string[]>>} seen @param {Record<string, string>} states */
function drawCards(seen, states) {
  const identities = [...new Set(Object.keys(states).sort().flatMap(name => seen.get(name)?.value.join('\n') ?? []))];
  return Object.entries(states).map(([name, state]) => {
    const card = seen.get(name);
    if (!card) return { name, state, content: [drawLine('no report', 72, 16, 'faint')] };
    if (card.isStale) return { name, state, content: [drawLine(describeStale(card, Infinity), 72, 16, 'faint')] };
    const top = card.value.length === 1 ? 72 : 60;
    const content = card.value.map((line, i) => drawLine(line, top + 28 * i, 21, 'holds'));
    return { name, state, content, tint: identities.indexOf(card.value.join('\n')) % tints };
  });
}
