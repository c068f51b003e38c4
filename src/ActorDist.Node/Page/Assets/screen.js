import { drawAnswers } from './answers.js';
import { narrateApplication } from './appcaption.js';
import { inRegion, regionsOf, withoutGoneShards } from './appregions.js';
import { attemptsAt, stepsOfAttempts } from './attempts.js';
import { drawAudit } from './audit.js';
import { drawBanner } from './banner.js';
import { drawFleet } from './fleet.js';
import { drawCaption } from './guide.js';
import { LayerTabs, shorten, showNewest } from './layers.js';
import { drawMembership } from './membership.js';
import { drawMoment, replicaIcon } from './moment.js';
import { narrate } from './narration.js';
import { find, h, render } from './render.js';
import { describeReplicas } from './replicacount.js';
import { drawRequests } from './requests.js';
import { drawLegend } from './ring.js';
import { drawRoute } from './route.js';
import { drawSteps, isRepair, mergeSteps } from './steps.js';
import { stepsOfTroubles } from './troubles.js';

/** @typedef {import('./history.js').Moment} Moment */
/**
 * @typedef {object} Scene What the live page or a saved run adds to the run.
 * @property {import('./gossip.js').GossipRecord} gossip
 * @property {{ times: number[], draw: import('./key.js').KeyLayer['draw'] }} key
 * @property {Pick<import('./actors.js').ActorLayer, 'draw'>} [actors] only the live page has this layer
 * @property {string} selected
 * @property {(node: string) => void} select
 * @property {boolean} [selectsShards] whether selecting a node has an effect in the Shards layer
 * @property {{ id: string, shard?: string }} [followed] replaces the latest request
 * @property {Map<string, string>} [notes]
 * @property {string} [outage] why the data is not up to date. It replaces the caption.
 * @property {boolean} [offersButtons] whether the caption may suggest one
 */

/** The drawing is sampled, so it shows a step's effect up to this many milliseconds later. */
const samplingLag = 3000;

/** The first screen: the cluster, a group's servers and the timeline at one moment of a live or saved run. */
export class Screen {
  tabs;
  #run;
  #rewind;
  /** The inputs of the drawing, which is slow to repeat for a large cluster. @type {unknown[]} */
  #drawn = [];
  /** The application's region that the user has chosen for the drawing. */
  #region = '';

  /** @param {import('./run.js').Run} run @param {import('./rewind.js').Rewind} rewind @param {Record<string, string>} liveTabs */
  constructor(run, rewind, liveTabs = {}) {
    this.tabs = new LayerTabs({ cluster: 'Shards', membership: 'Membership', key: 'Key', ...liveTabs });
    this.#run = run;
    this.#rewind = rewind;
  }

  /** Returns the label of the button that the caption suggests. @param {Scene} scene */
  draw(scene) {
    const run = this.#run;
    const { time } = this.#rewind;
    const moment = run.at(time);
    const layer = this.tabs.current;
    const showsShards = layer === 'cluster';
    const { fact, next, attempt } = narrationOf(run, moment, time);
    document.body.classList.toggle('application', run.application !== '');
    if (run.application) drawBanner(run, moment, time);
    const suggested = showsShards && scene.offersButtons && this.#rewind.isLive ? next : undefined;
    find('#screen').dataset.layer = layer;
    const isCountKnown = !scene.outage || !this.#rewind.isLive;
    render(find('#layers'), [this.tabs.draw(), drawReplicaCount(run.replicasAt(time), isCountKnown ? moment.states : {})]);
    render(find('#caption'), scene.outage ? [scene.outage] : drawCaption({ fact, next: suggested }));
    find('#caption').hidden = !showsShards && !scene.outage;
    find('#fleet').hidden = !showsShards || run.groups.length === 0;
    find('#traffic').hidden = !showsShards || !this.#showsTraffic(time);
    find('#changes').hidden = layer === 'membership';
    find('#layer-caption').hidden = !find('#caption').hidden;
    find('#layer-panel').hidden = showsShards;
    if (showsShards) this.#drawShards(scene, moment, time, attempt);
    else if (layer === 'actors' && scene.actors) this.#drawActors(scene.actors.draw(scene.selected, this.#rewind.isLive));
    else this.#drawLayer(scene, moment, time);
    this.#drawSteps(time);

    const faults = run.steps.filter(step => step.isFault && !isRepair(step)).map(step => step.at);
    const stops = this.stops(scene);
    render(find('#rewind'), [this.#rewind.draw(stops, faults, Math.max(run.now, stops.at(-1) ?? 0))]);
    return suggested;
  }

  /** The times at which the visible layer changes, in order. @param {Scene} scene */
  stops({ gossip, key }) {
    const { history, attempts, groups, troubles } = this.#run;
    if (this.tabs.current === 'membership') return history.stops(gossip.times);
    if (this.tabs.current === 'key') return history.stops(key.times);
    const spans = [...attempts, ...troubles].flatMap(({ at, endedAt }) => [at, endedAt ?? at]);
    return history.stops([...spans, ...groups.map(({ at }) => at)]);
  }

  /** The charts appear with the traffic, and give way to the next single request after its end. @param {number} time */
  #showsTraffic(time) {
    const { isLab, traffic, seconds, attempts } = this.#run;
    if (!isLab || (traffic && traffic.state !== 'ended' && time === Infinity)) return true;
    const lastOf = (/** @type {{ at: number }[]} */ list) => list.findLast(({ at }) => at <= time)?.at ?? 0;
    return lastOf(seconds) > lastOf(attempts);
  }

  /** @param {Scene} scene @param {Moment} moment @param {number} time @param {import('./attempts.js').Attempt} [attempt] */
  #drawShards(scene, moment, time, attempt) {
    const run = this.#run;
    const { id = '', shard = undefined } = (scene.followed?.id ? scene.followed : attempt) ?? {};
    const notes = new Map(scene.notes);
    const owner = shard && moment.owners[shard];
    const route = attempt && { shardNode: this.#ownerAt(attempt), number: attemptsAt(run.attempts, time).length };
    // An arrow that ends at the owner says the same as the note, and would cross it.
    const hasArrow = shard === attempt?.shard && owner === route?.shardNode && !attempt?.bypassedOwner;
    if (attempt?.bypassedOwner) notes.set(attempt.via, `ran ${shorten(attempt.id, 14)} itself`);
    if (owner && !hasArrow) notes.set(owner, `${moment.states[owner] === 'up' ? 'owns' : 'owned'} ${shorten(id, 19)}`);
    const options = {
      selected: scene.selectsShards ? scene.selected : undefined,
      select: scene.selectsShards ? scene.select : undefined,
      followed: shard,
      notes,
      replicas: run.replicasAt(time),
      overlay: route && ((/** @type {import('./ring.js').Layout} */ layout) => drawRoute(layout, moment.shards, attempt, route)),
    };
    const regions = run.application ? regionsOf(run.history.last) : [];
    const region = regions.includes(this.#region) ? this.#region : regions[0];
    const shown = region === undefined ? moment : inRegion(moment, region);
    const drawn = [moment, region, options.selected, shard, [...notes].join(), options.replicas.join(), JSON.stringify(attempt)];
    if (drawn.some((part, i) => part !== this.#drawn[i])) render(find('#ring'), [drawMoment(shown, options)]);
    this.#drawn = drawn;
    render(find('#legend'), [
      regions.length > 1 && drawRegionChoice(regions, region, chosen => { this.#region = chosen; }),
      drawLegend(shown.shards, run.shardCount),
      drawKey(run, shown, options.selected),
    ]);
    render(find('#fleet'), drawFleet(run.groups, time));
    if (find('#traffic').hidden) return;
    if (run.application) drawAnswers(run, moment.states, time);
    else drawAudit(run, time);
    drawRequests(run, time);
  }

  /** The owner of a request's shard when it arrived. @param {import('./attempts.js').Attempt} attempt */
  #ownerAt({ at, shard = '', ranOn, bypassedOwner }) {
    return ranOn && !bypassedOwner ? ranOn : this.#run.history.frameAt(at).owners[shard];
  }

  /** @param {Scene} scene @param {Moment} moment @param {number} time */
  #drawLayer({ gossip, key, selected, select }, moment, time) {
    const isKey = this.tabs.current === 'key';
    /** @type {(at: number, node: string) => void} */
    const show = (at, node) => {
      select(node);
      this.#rewind.go(at);
    };
    const options = { time, selected, select, replicas: this.#run.replicasAt(time) };
    const { cards, legend, caption, panel } = isKey
      ? key.draw(moment.states, options)
      : drawMembership(gossip, moment.states, { ...options, start: this.#run.history.start, show });
    this.#drawn = [];
    render(find('#ring'), [drawMoment(moment, { ...options, cards })]);
    render(find('#legend'), [legend]);
    render(find('#layer-caption'), caption);
    render(find('#layer-panel'), panel);
    if (!isKey) showNewest(find('#gossip'));
  }

  /** @param {ReturnType<import('./actors.js').ActorLayer['draw']>} picture */
  #drawActors({ drawing, legend, caption, panel }) {
    this.#drawn = [];
    render(find('#ring'), [drawing]);
    render(find('#legend'), [legend]);
    render(find('#layer-caption'), caption);
    render(find('#layer-panel'), panel);
  }

  /** @param {number} time */
  #drawSteps(time) {
    const { history, attempts, writes, groups, troubles } = this.#run;
    const all = [...this.#run.steps, ...stepsOfAttempts(attempts), ...stepsOfTroubles(troubles), ...writes];
    const steps = mergeSteps(all.sort((a, b) => a.at - b.at));
    const show = (/** @type {import('./steps.js').Step} */ { at, kind, isFault }) => {
      const moves = history.moves.toReversed();
      /** @type {Record<string, { at: number }[]>} */
      const effects = { moved: moves, coordinator: moves, cloud: groups };
      const effect = (effects[kind] ?? (isFault ? history.frames : [])).find(change => change.at >= at && change.at < at + samplingLag);
      this.#rewind.go(attempts.find(attempt => attempt.at === at)?.endedAt ?? effect?.at ?? at);
    };
    const list = find('#steps');
    const listsRequests = this.#run.isLab && !this.#run.application;
    const hint = listsRequests ? 'Requests and faults appear here, from this page, pbm or HTTP.' : 'Faults appear here.';
    render(list, steps.length > 0 ? drawSteps(steps, time, history.start, show) : [h('li', { class: 'quiet' }, hint)]);
    showNewest(list);
  }
}

/** @param {import('./run.js').Run} run @param {Moment} moment @param {number} time @returns {import('./narration.js').Narration} */
function narrationOf(run, moment, time) {
  // Until the first frame, the page does not know which program the nodes run.
  if (run.history.frames.length === 0) return { fact: 'Waiting for the first report' };
  return run.application ? narrateApplication(run, withoutGoneShards(moment), time) : narrate(run, moment, time);
}

/** @param {string[]} regions @param {string} value @param {(region: string) => void} choose */
function drawRegionChoice(regions, value, choose) {
  const onchange = (/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value);
  const options = regions.map(region => h('option', { value: region }, region));
  return h('label', {}, 'Region ', h('select', { id: 'region', value, onchange }, options));
}

/** @param {import('./run.js').Run} run @param {Moment} moment @param {string} [selected] the node with the halo */
function drawKey({ application }, { goneShards = [] }, selected) {
  return h('p', { id: 'drawing-key', class: 'quiet' },
    `Each square is a shard: a share of the ${application ? 'entities' : 'request IDs'}. `,
    goneShards.length > 0 && `Stopped until their next message: ${goneShards.length}. `,
    selected && `The halo marks ${selected}, which the buttons below act on.`);
}

/** @param {string[]} replicas @param {Record<string, string>} states */
function drawReplicaCount(replicas, states) {
  const { text, lacksMajority } = describeReplicas(replicas, states);
  const title = 'Only replicas store registers and count towards a majority. To make a node a replica, run: pbm replicas add';
  return replicas.length > 0 && h('span', { id: 'replicas', class: lacksMajority && 'state-bad', title },
    h('svg', { viewBox: '-9 -9 18 18', 'aria-hidden': 'true' }, h('path', { class: 'replica', d: replicaIcon })), text);
}
