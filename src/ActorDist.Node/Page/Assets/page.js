import { startAccounts } from './accounts.js';
import { Connection } from './connection.js';
import { byId, element, keyed, setText } from './dom.js';
import { EventFeed } from './eventfeed.js';
import { Faults } from './faults.js';
import { startGroups } from './groups.js';
import { startLock } from './lock.js';
import { drawMatrix } from './matrix.js';
import { isSilent, Model } from './model.js';
import { drawNodes } from './nodes.js';
import { startPlayground } from './playground.js';
import { startQuorum } from './quorum.js';
import { drawRegions } from './regions.js';
import { startKeyBrowser } from './registers.js';
import { drawRequests } from './requests.js';
import { Ring } from './ring.js';
import { SpaceTime } from './spacetime.js';
import { Stores } from './stores.js';
import { startHealth } from './story.js';
import { Timeline } from './timeline.js';
import { startTour } from './tour.js';
import { startTrace } from './trace.js';
import { startViews } from './views.js';

// Events may come by the hundred; what is seen changes a few times a second.
const drawInterval = 250;
const lookInterval = 50;

startViews();
const model = new Model();
model.region = 'request';
const connection = new Connection(model, new EventFeed(model), (state, sentence) => {
  const place = byId('connection');
  place.dataset.state = state;
  setText(place, sentence);
  // A node accepts changes only from its own page.
  const link = byId('elsewhere');
  link.hidden = state !== 'elsewhere';
  link.href = `${connection.base}/${location.hash}`;
  setText(link, `Open ${connection.node}'s dashboard to use the buttons`);
});
const spaceTime = new SpaceTime(model);
const timeline = new Timeline(model, subject => {
  spaceTime.show(subject);
  byId('spacetime-heading').focus();
});
startKeyBrowser(connection);
startQuorum(model, connection);
startGroups(connection);
startTrace();
startPlayground();
const faults = new Faults(model, connection);
const ring = new Ring(byId('ring'), model, chosen => faults.choose(chosen));
const stores = new Stores(model, connection);
startLook();
byId('lock-details').addEventListener('toggle', startLock, { once: true });
byId('accounts-details').addEventListener('toggle', startAccounts, { once: true });
byId('writers-details').addEventListener('toggle', () => byId('two-writers').replaceChildren(
  ...['One', 'Other'].map(title => element('iframe', { title: `${title} writer`, src: 'document?name=stage' }))), { once: true });
connection.start();
startHealth(model, connection);

let isDirected = false;
let drawnVersion = -1;
let drawnAt = -Infinity;
addEventListener('hashchange', () => { drawnVersion = -1; });
// Not by animation frames: asking for one keeps the browser drawing, also where nothing changes.
setInterval(() => {
  if (document.hidden || (isDirected && document.body.dataset.shows === 'tour')) return;
  const now = performance.now();
  if (now - drawnAt >= drawInterval && model.version !== drawnVersion) {
    [drawnAt, drawnVersion] = [now, model.version];
    drawTotals();
    drawScene();
    drawNodes(model, connection);
    drawMatrix(model);
    drawRegions(model);
    drawRequests(model);
    timeline.follow(now);
    spaceTime.draw();
  }
  if (document.body.dataset.shows === 'cluster') stores.draw();
}, lookInterval);

/** The picture, what it means, and what belongs to it. */
function drawScene() {
  ring.draw();
  byId('on-stage').hidden = !model.processes && !model.features.includes('stage');
  if (isDirected || model.nodes.size === 0) return;
  byId('tour-hint').hidden = Boolean(model.processes);
  byId('tour-link').hidden = !model.tour;
  if (model.tour) byId('tour-link').href = model.tour;
  if (!model.processes) return;
  isDirected = true;
  byId('experiments-link').hidden = false;
  if (!location.hash) location.replace('#tour');
  startTour(model, stores);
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
  const shards = nodes.flatMap(node => model.shardsOf(node.name)).length;
  const totals = {
    'nodes up': nodes.every(node => node.state === 'unknown') ? '?' : nodes.filter(node => node.state === 'up').length,
    'request shards': nodes.some(isSilent) ? `${shards} known` : shards,
    events: model.events.length,
  };
  keyed(byId('totals'), Object.keys(totals), name => element('div', {}, element('dt', {}, name), element('dd')),
    (entry, name) => setText(entry.lastChild, String(totals[name])));
}
