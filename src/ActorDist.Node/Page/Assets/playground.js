import { request } from './access.js';
import { find, h, render } from './render.js';
import { drawSequence } from './sequence.js';

// The student is the network. The URL holds the moves, as in `#playground/quorum/deliver.1,drop.2`, and the node replays them.

/**
 * @typedef {{ summary: string, history: string[], rows: import('./sequence.js').Row[],
 *   nodes: { name: string, isUp: boolean, disk: string, memory: string, moves: string[] }[],
 *   inFlight: { id: number, from: string, to: string, text: string }[] }} State
 */

const lessons = {
  quorum: {
    title: 'Quorum write',
    rule: 'n1 has stored "A" under a new vector clock and sent it to the others. A write needs 2 of 3 disks, and a read asks until 2 have answered.',
    tasks: [
      'Finish the write without n3. Then try to make a read miss "A".',
      'Write at n3 before "A" arrives there, and deliver everything. Why do both values remain? Read, then write, to replace them.',
      'Drop every message and fire n1\'s timer until the write is unknown. Can a later read still return "A"?',
    ],
  },
  consensus: {
    title: 'Consensus round',
    rule: 'A ballot such as 1.n1 numbers one attempt. In prepare, 2 of 3 nodes promise to reject lower ballots. In accept, 2 of 3 store the value, '
      + 'and promise that proposer\'s next ballot as well.',
    tasks: [
      'Finish the write with four deliveries. After which one is "A" chosen?',
      'Crash n1 after n2 has accepted, before the client hears of it. Read at n3. Is "A" lost?',
      'Write at n3, and let its prepare overtake n1\'s accept. How long can you keep both from finishing?',
    ],
  },
};

/** @type {Record<string, string>} */
const labels = {
  deliver: 'Deliver', drop: 'Drop', duplicate: 'Duplicate', write: 'Write', read: 'Read', timer: 'Fire timer', crash: 'Crash', restart: 'Restart',
};

export function startPlayground() {
  addEventListener('hashchange', show);
  find('#token-form').addEventListener('submit', show);
  show();
}

async function show() {
  const [root, hash] = [find('#playground'), location.hash];
  const [view, name, list = ''] = hash.slice(1).split('/');
  if (view !== 'playground') return;
  const protocol = name === 'consensus' ? name : 'quorum';
  const moves = list.split(/,|%2C/i).filter(Boolean);
  /** @type {State & { error?: string }} */
  const state = await request(`v1/playground?${new URLSearchParams({ protocol, moves: moves.join() })}`, { signal: AbortSignal.timeout(30_000) })
    .then(response => response.json()).catch(error => ({ error: `This page's node did not answer: ${error.message}.` }));
  if (location.hash !== hash) return;
  const go = (/** @type {string[]} */ next) => { location.hash = `playground/${protocol}/${next.join()}`; };
  render(root, [
    h('div', { class: 'controls full' }, h('h2', {}, 'You are the network'),
      Object.entries(lessons).map(([key, { title }]) =>
        h('button', { type: 'button', 'aria-pressed': String(key === protocol), onclick: () => { location.hash = `playground/${key}`; } }, title)),
      h('button', { type: 'button', disabled: moves.length === 0, onclick: () => go(moves.slice(0, -1)) }, 'Undo'),
      h('button', { type: 'button', disabled: moves.length === 0, onclick: () => go([]) }, 'Start again')),
    h('p', { class: 'full' }, state.error ?? lessons[protocol].rule),
    ...state.error ? [] : draw(state, lessons[protocol].tasks, moves, go),
  ]);
  root.dataset.moves = `${protocol}/${moves.join()}`;
  root.querySelector('.diagram')?.scrollTo(0, 1e6);
}

/** @param {State} state @param {string[]} tasks @param {string[]} moves @param {(moves: string[]) => void} go */
function draw({ summary, nodes, inFlight, history, rows }, tasks, moves, go) {
  const button = (/** @type {string} */ verb, /** @type {string | number} */ target, /** @type {string} */ what) => h('button', {
    type: 'button', 'data-move': `${verb}.${target}`, 'aria-label': `${labels[verb]}: ${what}`, onclick: () => go([...moves, `${verb}.${target}`]),
  }, labels[verb]);
  return [
    h('div', { class: 'replicas full' }, nodes.map(node => h('section', { 'data-node': node.name, 'data-up': String(node.isUp) },
      h('div', { class: 'line' }, h('h3', {}, node.isUp ? node.name : `${node.name} (crashed)`), node.moves.map(verb => button(verb, node.name, node.name))),
      h('p', {}, 'Disk: ', h('b', {}, node.disk)), h('p', {}, `Memory: ${node.memory || 'no request'}`)))),
    h('p', { id: 'playground-summary', class: 'full', role: 'status' }, h('b', {}, summary)),
    h('section', { tabindex: 0, 'aria-label': 'Messages and moves' },
      h('h3', {}, 'Messages in flight'),
      h('div', { id: 'in-flight' }, inFlight.length === 0 ? 'None. Write, read or fire a timer.' : inFlight.map(({ id, from, to, text }) =>
        h('div', { class: 'line' }, h('span', {}, `${from} → ${to} `, h('b', {}, text)),
          ['deliver', 'drop', 'duplicate'].map(verb => button(verb, id, `${text} from ${from} to ${to}`))))),
      h('h3', {}, 'Try this'), h('ul', {}, tasks.map(task => h('li', {}, task))),
      history.length > 0 && h('h3', {}, 'Go back to before a move'),
      h('ol', { id: 'moves' }, history.map((text, index) =>
        h('li', {}, h('button', { type: 'button', class: 'link', onclick: () => go(moves.slice(0, index)) }, text))))),
    h('section', { class: 'diagram', tabindex: 0, 'aria-label': 'Sequence diagram' }, drawSequence(rows, 620, nodes.map(node => node.name))),
  ];
}
