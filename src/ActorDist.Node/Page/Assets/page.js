import { startAccounts } from './accounts.js';
import { Connection } from './connection.js';
import { byId, element, keyed, setText } from './dom.js';
import { EventFeed } from './eventfeed.js';
import { Faults } from './faults.js';
import { startGroups } from './groups.js';
import { startLock } from './lock.js';
import { drawMatrix } from './matrix.js';
import { Model } from './model.js';
import { drawNodes } from './nodes.js';
import { startQuorum } from './quorum.js';
import { startRegisters } from './registers.js';
import { drawRequests } from './requests.js';
import { Ring } from './ring.js';
import { drawShards } from './shards.js';
import { SpaceTime } from './spacetime.js';
import { Stores } from './stores.js';
import { tell } from './story.js';
import { Timeline } from './timeline.js';
import { Tour } from './tour.js';

// Events may come by the hundred; what is seen changes a few times a second.
const drawInterval = 250;
const lookInterval = 50;

const model = new Model();
const connection = new Connection(model, new EventFeed(model), (state, sentence) => {
  const place = byId('connection');
  place.dataset.state = state;
  setText(place, sentence);
});
const spaceTime = new SpaceTime(model);
const timeline = new Timeline(model, subject => {
  spaceTime.show(subject);
  byId('spacetime-heading').focus();
});
startRegisters(connection);
startQuorum(model, connection);
startGroups(connection);
const faults = new Faults(model, connection);
const ring = new Ring(byId('ring'), model, chosen => faults.choose(chosen));
const stores = new Stores(model, connection);
const tour = new Tour(stores);
startLook();
byId('lock-details').addEventListener('toggle', startLock, { once: true });
byId('accounts-details').addEventListener('toggle', startAccounts, { once: true });
byId('writers-details').addEventListener('toggle', () => byId('two-writers').replaceChildren(
  ...['One', 'Other'].map(title => element('iframe', { title: `${title} writer`, src: 'document?name=stage' }))), { once: true });
connection.start();

let drawnVersion = -1;
let drawnAt = -Infinity;
// Not by animation frames: asking for one keeps the browser drawing, also where nothing changes.
setInterval(() => {
  if (document.hidden) return;
  const now = performance.now();
  if (now - drawnAt >= drawInterval && model.version !== drawnVersion) {
    [drawnAt, drawnVersion] = [now, model.version];
    drawTotals();
    drawScene();
    drawNodes(model, connection);
    drawMatrix(model);
    drawShards(model);
    drawRequests(model);
    timeline.follow(now);
    spaceTime.draw();
  }
  stores.draw();
}, lookInterval);

let isDirected = false;

/** The picture, what it means, and what belongs to it. */
function drawScene() {
  ring.draw();
  const said = tell([...model.nodes.values()], model.replicas, model.clocks);
  keyed(byId('story'), said.map(({ text }) => text), text => element('p', {}, text),
    (line, text) => { line.dataset.look = said.find(each => each.text === text).look; });
  byId('on-stage').hidden = !model.processes && !model.features.includes('stage');
  byId('tour-hint').hidden = Boolean(model.tour || model.processes);
  const link = byId('tour-link');
  link.hidden = !model.tour || Boolean(model.processes);
  if (model.tour) link.href = model.tour;
  if (isDirected || !model.processes) return;
  isDirected = true;
  tour.start();
}

/** For the last row of a room: larger, and only what people are to see. */
function startLook() {
  byId('projector').onclick = () => byId('projector').setAttribute('aria-pressed', String(document.body.classList.toggle('projector')));
  byId('theme').onclick = () => {
    const isDark = (document.documentElement.dataset.theme ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')) === 'dark';
    document.documentElement.dataset.theme = isDark ? 'light' : 'dark';
  };
}

function drawTotals() {
  const nodes = [...model.nodes.values()];
  const totals = { 'nodes up': nodes.filter(node => node.state === 'up').length, shards: model.owners.size, 'events kept': model.events.length };
  keyed(byId('totals'), Object.keys(totals), name => element('div', {}, element('dt', {}, name), element('dd')),
    (entry, name) => setText(entry.lastChild, String(totals[name])));
}
