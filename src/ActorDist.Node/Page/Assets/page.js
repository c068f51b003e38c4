import { leaveNodeViews } from './application.js';
import { BackgroundClients } from './background.js';
import { ClusterView } from './cluster.js';
import { Connection } from './connection.js';
import { byId, setText } from './dom.js';
import { EventFeed } from './eventfeed.js';
import { AutoscalingView } from './groups.js';
import { DataView } from './lessons.js';
import { startProjector, startTheme } from './look.js';
import { Model } from './model.js';
import { drawNodes } from './nodes.js';
import { startPlayground } from './playground.js';
import { startHints } from './quorum.js';
import { drawRegions } from './regions.js';
import { startKeyBrowser } from './registers.js';
import { startServers } from './servers.js';
import { Source } from './source.js';
import { SpaceTime } from './spacetime.js';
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
startHints(connection);
startTrace();
startPlayground(connection);
const source = new Source(model, connection);
const clusterView = new ClusterView(source, connection);
const dataView = new DataView(source, connection);
const autoscalingView = new AutoscalingView(source, connection);
const background = new BackgroundClients(model);
startServers(source);
startProjector(sessionStorage);
startTheme(localStorage);
connection.start();
startHealth(model, connection);

let isDirected = false;
let drawnVersion = -1;
let drawnReports = -1;
let drawnAt = -Infinity;
addEventListener('hashchange', () => { drawnVersion = -1; });
// Not by animation frames: asking for one keeps the browser drawing, also where nothing changes.
setInterval(() => {
  if (document.hidden) return;
  byId('outage').hidden = !source.problem;
  setText(byId('outage'), source.problem);
  if (isDirected && document.body.dataset.shows === 'tour') return;
  const now = performance.now();
  background.draw();
  if (now - drawnAt < drawInterval) return;
  drawnAt = now;
  if (model.version !== drawnVersion) {
    drawnVersion = model.version;
    // Most changes of the model are events, which do not change the shards.
    if (model.version - model.taken !== drawnReports) {
      drawnReports = model.version - model.taken;
      source.update();
      drawRegions(source);
      drawNodes(model, connection);
    }
    offerTour();
    timeline.follow(now);
    spaceTime.draw();
  }
  leaveNodeViews(source);
  ({ cluster: clusterView, data: dataView, autoscaling: autoscalingView })[document.body.dataset.shows]?.draw();
}, lookInterval);

function offerTour() {
  if (isDirected || model.nodes.size === 0) return;
  const isStage = Boolean(model.processes) && !source.isLab;
  byId('tour-hint').hidden = isStage;
  byId('tour-link').hidden = !model.tour;
  if (model.tour) byId('tour-link').href = model.tour;
  if (!isStage) return;
  isDirected = true;
  byId('experiments-link').hidden = false;
  byId('experiments-link').before(document.querySelector("footer a[href='#tour']"));
  if (!location.hash) location.replace('#tour');
  startTour(model, background);
}
