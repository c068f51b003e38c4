import { oncePerPress } from './press.js';
import { find, h, render } from './render.js';
import { Slides } from './slides.js';
import { whileShown } from './views.js';

// Connects the Tour and Experiments views to `lab stage`, which serves the dashboard when there is a tour.

/** @typedef {import('./background.js').BackgroundClients} BackgroundClients */
/** @typedef {{ experiment: string, phase: string, seconds: number, verdict?: string, reason?: string, report?: string }} Act */

/** @param {string} path @param {string} method */
async function ask(path, method = 'GET') {
  const reply = await fetch(`/stage/${path}`, { method, signal: AbortSignal.timeout(60_000) }).catch(cause => {
    throw new Error('The tour does not answer. Check that demo.sh --stage is still running.', { cause });
  });
  const body = await reply.json();
  if (!reply.ok) throw new Error(body.error);
  return body;
}

/** @param {{ processes?: Record<string, string> }} model @param {BackgroundClients} clients */
export async function startTour(model, clients) {
  const { steps, experiments } = await ask('tour');
  startSlides(steps, model);
  startExperiments(experiments, clients);
}

/** @param {import('./slides.js').Step[]} steps @param {{ processes?: Record<string, string> }} model */
function startSlides(steps, model) {
  // One request at a time: each reply continues the marks of the one before.
  let queue = Promise.resolve();
  /** @type {(command: () => Promise<unknown>) => Promise<void>} */
  const enqueue = command =>
    (queue = queue.then(command).then(refresh).then(() => slides.report(''), error => slides.report(error.message)));
  const slides = new Slides(find('#tour'), steps, {}, {
    start: step => enqueue(() => ask(`steps/${step}`, 'POST')),
    proceed: () => enqueue(() => ask('act/continue', 'POST')),
    stop: () => enqueue(() => ask('act', 'DELETE')),
  });
  addEventListener('hashchange', () => slides.preview(model.processes ?? {}));
  whileShown(['tour'], 200, () => enqueue(async () => slides.preview(model.processes ?? {})));

  async function refresh() {
    const known = slides.take;
    /** @type {import('./slides.js').Take | null} */
    const take = await ask(`steps/${slides.step.name}?id=${known?.id ?? ''}&after=${known?.playback.marks.length ?? 0}`);
    if (!take || (take.id === known?.id && known.verdict)) return;
    if (take.id === known?.id) take.playback.marks = known.playback.marks.concat(take.playback.marks);
    slides.update(take);
  }
}

/** @param {{ name: string, claim: string, topic: string }[]} experiments @param {BackgroundClients} clients */
function startExperiments(experiments, clients) {
  const status = find('#experiment-status');
  const fail = (/** @type {Error} */ error) => render(status, [error.message]);
  let seen = 0;
  let isNewAddress = true;
  addEventListener('hashchange', () => { isNewAddress = true; });
  whileShown(['data', 'experiments'], 400, () => ask(`state?after=${seen}`).then(draw, fail));

  /** @param {{ act?: Act, verdicts: Record<string, Act>, last: number, operations: { store: string }[] }} state */
  function draw({ act, verdicts, last, operations }) {
    seen = last;
    clients.take(operations);
    const isRunning = Boolean(act && !act.verdict);
    render(status, !act ? [] : isRunning
      ? [`${act.experiment} is running: ${act.phase} `, h('button', { type: 'button', onclick: () => ask('act', 'DELETE').catch(fail) }, 'Stop')]
      : [`${act.experiment}: ${act.verdict}. ${act.reason ?? ''}`]);
    const row = (/** @type {{ name: string, claim: string }} */ { name, claim }) => h('tr', {
      'data-experiment': name, 'aria-current': location.hash === `#experiments/${name}`,
    },
      h('th', { scope: 'row' }, name), h('td', { class: 'long' }, claim),
      h('td', {}, verdicts[name] && h('a', { href: verdicts[name].report ?? false, target: '_blank' }, verdicts[name].verdict)),
      h('td', {}, h('button', {
        type: 'button', 'aria-label': `Run ${name}`, disabled: isRunning,
        onclick: oncePerPress(() => ask(`experiments/${name}`, 'POST').catch(fail)),
      }, 'Run')));
    render(find('#experiments tbody'), [...new Set(experiments.map(({ topic }) => topic))].flatMap(topic => [
      h('tr', {}, h('th', { colspan: 4 }, h('h3', {}, topic.replace(/\B[A-Z](?=[a-z]{2})/g, letter => ` ${letter.toLowerCase()}`)))),
      ...experiments.filter(each => each.topic === topic).map(row),
    ]));
    if (isNewAddress) document.querySelector('#experiments [aria-current]')?.scrollIntoView({ block: 'center' });
    isNewAddress = false;
  }
}
