import { ActorLayer } from './actors.js';
import { ApplicationView } from './application.js';
import { Faults } from './faults.js';
import { Follower } from './follow.js';
import { GossipRecord } from './gossip.js';
import { KeyLayer } from './key.js';
import { nodesToAsk } from './layers.js';
import { worstSuspicion } from './phi.js';
import { find } from './render.js';
import { Rewind } from './rewind.js';
import { isAbsent } from './ring.js';
import { saveRun } from './save.js';
import { ScalingButtons } from './scaling.js';
import { Screen } from './screen.js';
import { baseOf } from './story.js';
import { whileShown } from './views.js';

const keptWrites = 100;

/** Connects the first screen to a running cluster: the buttons, and the polling of the layers. */
export class ClusterView {
  #source;
  #connection;
  #rewind = new Rewind(() => this.draw());
  #screen;
  #scaling;
  #faults;
  #follower;
  #application;
  #layers;

  /** @param {import('./source.js').Source} source @param {import('./connection.js').Connection} connection */
  constructor(source, connection) {
    this.#source = source;
    this.#connection = connection;
    this.#screen = new Screen(source, this.#rewind, { actors: 'Actors' });
    this.#layers = this.#createLayers();
    this.#scaling = new ScalingButtons(source, () => this.#rewind.go(Infinity));
    this.#faults = new Faults(source, connection, () => this.#rewind.go(Infinity));
    this.#follower = new Follower(source, connection);
    this.#application = new ApplicationView(source, () => this.#rewind.go(Infinity));
    find('#save').onclick = () => this.#save();
    addEventListener('hashchange', () => document.body.dataset.shows === 'cluster' && this.draw());
    whileShown(['cluster'], 100, async () => this.#pollLayer());
    // The user may be in a terminal or another view when the copies of a key merge.
    setInterval(() => this.#layers.key.pollEarlier(this.#running), 250);
  }

  draw() {
    const source = this.#source;
    const { time, isLive } = this.#rewind;
    const layer = this.#screen.tabs.current;
    // A node's own page can write only through that node, so the Key layer starts there.
    if (layer === 'key' && !source.model.processes) this.#faults.selected ||= this.#connection.node;
    this.#faults.draw();
    find('#follow').hidden = layer !== 'cluster';
    if (layer === 'cluster') this.#follower.draw(time);
    find('#screen').dataset.time = source.problem ? 'stale' : isLive ? 'live' : 'past';
    const next = this.#screen.draw({
      ...this.#layers,
      selected: this.#faults.selected,
      select: this.#select,
      selectsShards: this.#faults.isOffered,
      followed: this.#follower,
      notes: isLive ? this.#liveNotes() : undefined,
      outage: source.problem,
      offersButtons: source.isLab && !source.problem && !this.#scaling.isSending,
    });
    this.#scaling.draw(isLive, next);
    this.#application.draw(next);
  }

  get #running() {
    const { states } = this.#source.history.last;
    return nodesToAsk(Object.keys(states).filter(name => !isAbsent(states[name]) && states[name] !== 'paused'), [this.#faults.selected]);
  }

  #createLayers() {
    const source = this.#source;
    const { model } = source;
    // The lab reaches both sides of a partition. Without it, the connected node asks its peers.
    const gossip = new GossipRecord((node, query) =>
      this.#connection.get(`${model.processes ? baseOf(model, node) : ''}/cluster/gossip?${query}`));
    const key = new KeyLayer(model, this.#connection, write => {
      if (write) source.writes = [...source.writes, write].slice(-keptWrites);
      this.#rewind.go(Infinity);
    });
    return { scene: model.scene, gossip, key, actors: new ActorLayer(source, this.#connection, this.#select) };
  }

  #pollLayer() {
    // The first overview only names the cluster. New layers would discard what the user has already typed.
    this.#layers.scene ??= this.#source.model.scene;
    if (this.#source.model.scene !== this.#layers.scene) this.#layers = this.#createLayers();
    const { gossip, key, actors } = this.#layers;
    ({ membership: gossip, key, actors })[this.#screen.tabs.current]?.poll(this.#running);
  }

  /** The nodes keep their recent views, so the file has the Membership layer even if it was never opened. */
  async #save() {
    const { gossip, key } = this.#layers;
    await gossip.refresh(this.#running);
    const keepsUserText = /** @type {HTMLInputElement} */ (find('#save-answers input')).checked;
    await saveRun(this.#source, gossip, key.recorded, keepsUserText)
      .catch(error => alert(`The run could not be saved. ${error.message}`));
  }

  /** @param {string} node */
  #select = node => {
    this.#faults.selected = node;
    this.draw();
  };

  /** The present clock faults, and the phi of silent nodes from the reports that the page has anyway. */
  #liveNotes() {
    const { model } = this.#source;
    const notes = new Map([...model.clocks].map(([node, skew]) => [node, `clock ${skew}`]));
    const observers = [...model.nodes.values()].filter(node => node.fresh);
    const readings = observers.flatMap(node => node.report.peers).filter(peer => (peer.phi ?? null) !== null)
      .map(peer => ({ node: peer.node, phi: Number(peer.phi), isLate: peer.phi >= 1 || model.processes?.[peer.node] === 'paused' }));
    for (const name of model.nodes.keys()) {
      const phi = worstSuspicion(name, readings)?.phi;
      if (phi !== undefined) notes.set(name, phi > 99 ? 'phi > 99' : `phi ${phi.toFixed(1)}`);
    }
    return notes;
  }
}
