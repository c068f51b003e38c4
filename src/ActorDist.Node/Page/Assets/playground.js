import { isRepeatedClick } from './press.js';
import { find, h, render } from './render.js';
import { drawSequence } from './sequence.js';

// The student is the network. The URL holds the moves, as in `#playground/quorum/deliver.1,drop.2`, and the node replays them.
// Other quorums than 2 follow the lesson's name, as in `#playground/quorum-r1-w3`.

/**
 * @typedef {{ summary: string, history: string[], rows: import('./sequence.js').Row[],
 *   nodes: { name: string, isUp: boolean, disk: string, memory: string, moves: string[] }[],
 *   inFlight: { id: number, from: string, to: string, text: string }[] }} State
 */

const lessons = {
  quorum: {
    title: 'Quorum write',
    rule: 'n1 has stored "A" under a new vector clock and sent it to the others. A write needs w of 3 disks, and a read needs r answers.',
    tasks: [
      'Finish the write without n3. Then try to make a read miss "A".',
      'Try that again with r = 1. Which values of r and w make it impossible?',
      'Write at n3 before "A" arrives there, and deliver everything. The two writes are concurrent, so both remain as siblings. '
        + 'Read, then write, to replace them.',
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

/** The second half of a double click would hit the button that the first move has put in its place. @param {() => void} move */
const once = move => (/** @type {MouseEvent} */ event) => { if (!isRepeatedClick(event)) move(); };

/** @param {import('./connection.js').Connection} connection */
export function startPlayground(connection) {
  addEventListener('hashchange', () => show(connection));
  addEventListener('signedin', () => show(connection));
  show(connection);
}

/** @param {import('./connection.js').Connection} connection */
async function show(connection) {
  const [root, hash] = [find('#playground'), location.hash];
  const [view, name, list = ''] = hash.slice(1).split('/');
  if (view !== 'playground') return;
  const protocol = name === 'consensus' ? name : 'quorum';
  const [lesson = protocol, r = '2', w = '2'] = /^quorum-r([1-3])-w([1-3])$/.exec(name) ?? [];
  const moves = list.split(/,|%2C/i).filter(Boolean);
  const query = new URLSearchParams({ protocol, moves: moves.join(), ...lesson !== protocol && { r, w } });
  /** @type {State & { error?: string }} */
  const state = await connection.get(`/v1/playground?${query}`, { signal: AbortSignal.timeout(30_000) })
    .then(response => response.json()).catch(() => ({ error: 'No node answered. Start one, then choose a lesson.' }));
  if (location.hash !== hash) return;
  const go = (/** @type {string[]} */ next) => { location.hash = `playground/${lesson}/${next.join()}`; };
  /** @type {(label: string, value: string, lessonOf: (size: string) => string) => import('./render.js').Child} */
  const quorum = (label, value, lessonOf) => protocol === 'quorum' && h('label', {}, `${label} = `, h('select', {
    id: `quorum-${label}`, value,
    onchange: (/** @type {{ target: HTMLSelectElement }} */ { target }) => { location.hash = `playground/${lessonOf(target.value)}/`; },
  }, ['1', '2', '3'].map(size => h('option', {}, size))));
  const deliveries = (state.inFlight ?? []).map(({ id }) => `deliver.${id}`);
  render(root, [
    h('div', { class: 'controls full' }, h('h2', {}, 'You are the network'),
      Object.entries(lessons).map(([key, { title }]) =>
        h('button', { type: 'button', 'aria-pressed': String(key === protocol), onclick: () => { location.hash = `playground/${key}`; } }, title)),
      h('button', { type: 'button', disabled: deliveries.length === 0, onclick: once(() => go([...moves, ...deliveries])) }, 'Deliver all'),
      h('button', { type: 'button', disabled: moves.length === 0, onclick: once(() => go(moves.slice(0, -1))) }, 'Undo'),
      h('button', { type: 'button', disabled: moves.length === 0, onclick: () => go([]) }, 'Start again'),
      quorum('r', r, size => `quorum-r${size}-w${w}`), quorum('w', w, size => `quorum-r${r}-w${size}`),
      protocol === 'quorum' && (Number(r) + Number(w) > 3 ? h('span', { class: 'held' }, 'r + w > 3: reads meet every finished write')
        : h('span', { class: 'violated' }, 'r + w ≤ 3: a read can miss a finished write'))),
    h('p', { class: 'full' }, state.error ?? lessons[protocol].rule),
    ...state.error ? [] : draw(state, lessons[protocol].tasks, moves, go),
  ]);
  root.dataset.moves = `${lesson}/${moves.join()}`;
  root.querySelector('.diagram')?.scrollTo(0, 1e6);
}

/** @param {State} state @param {string[]} tasks @param {string[]} moves @param {(moves: string[]) => void} go */
function draw({ summary, nodes, inFlight, history, rows }, tasks, moves, go) {
  const button = (/** @type {string} */ verb, /** @type {string | number} */ target, /** @type {string} */ what) => h('button', {
    type: 'button', 'data-move': `${verb}.${target}`, 'aria-label': `${labels[verb]}: ${what}`,
    onclick: once(() => go([...moves, `${verb}.${target}`])),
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
    h('section', { class: 'diagram', tabindex: 0, 'aria-label': 'Sequence diagram' },
      drawSequence(rows, 620, nodes.map(node => node.name), true)),
  ];
}
