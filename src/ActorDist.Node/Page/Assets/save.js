import { withoutUserText } from './redaction.js';

// Writes the run into the page that StandalonePage.cs builds. replay.js reads it.

/** @typedef {import('./observations.js').Span<any>[]} Spans */
/** @typedef {{ type: string, name: string, keepers: string[], copies: [string, Spans][] }} SavedKey */
/**
 * @typedef {object} SavedRun It holds only what is drawn, so it has no token or local path.
 * @property {import('./run.js').History} history
 * @property {number} shardCount
 * @property {string} [application]
 * @property {boolean} [isLab] true if absent
 * @property {import('./run.js').Run['replicaSets']} [replicaSets]
 * @property {import('./steps.js').Step[]} [writes]
 * @property {[string, Spans][]} [views]
 * @property {[string, Spans][]} [detectors]
 * @property {import('./gossip.js').Silence[]} [silences]
 * @property {import('./gossip.js').GossipReport[]} [gossipReports] from the demo, instead of the three above
 * @property {SavedKey[]} [keys]
 */

const placeholder = '<script id="data" type="application/json">null<';

/** Loaded at once, so that a run can be saved after its server has stopped. If this fails, saving tries again and reports the error. */
const preloadedPage = loadPage().catch(() => null);

async function loadPage() {
  const reply = await fetch('/saved-run.html', { priority: 'low' });
  if (!reply.ok) throw new Error(`The server answered with status ${reply.status}.`);
  return reply.text();
}

/**
 * @param {import('./run.js').Run} run @param {import('./gossip.js').GossipRecord} gossip @param {SavedKey[]} keys
 * @param {boolean} keepsUserText whether an application's queries and bodies are saved too
 */
export async function saveRun(run, gossip, keys, keepsUserText) {
  const { now, steps, attempts, groups, shardCount, isLab, replicaSets, writes } = run;
  const seconds = keepsUserText ? run.seconds : run.seconds.map(withoutUserText);
  const traffic = keepsUserText ? run.traffic : run.traffic && withoutUserText(run.traffic);
  /** @type {SavedRun} */
  const saved = {
    history: { now, frames: run.history.frames, seconds, steps, traffic: traffic && { ...traffic, requests: [] }, attempts, groups },
    shardCount, isLab, replicaSets, writes, keys,
    application: run.application,
    views: [...gossip.views.spans],
    detectors: [...gossip.detectors.spans],
    silences: gossip.silences,
  };
  const emptyPage = await preloadedPage ?? await loadPage();

  // Without angle brackets, no value can end the script element.
  const json = JSON.stringify(saved).replaceAll('<', '\\u003c');
  const page = emptyPage.replace(placeholder, () => `${placeholder.slice(0, -'null<'.length)}${json}<`);
  const href = URL.createObjectURL(new Blob([page], { type: 'text/html' }));
  const download = `actordist-run-${new Date(now).toISOString().slice(0, 19).replace(/[T:]/g, '-')}.html`;
  Object.assign(document.createElement('a'), { href, download }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
