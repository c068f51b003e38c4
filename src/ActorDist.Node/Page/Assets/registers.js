import { call, reasonOf } from './call.js';
import { keyFragment } from './key.js';
import { find, h, render } from './render.js';
import { whileShown } from './views.js';

// The key browser of the Data view: registers, locks and CRDTs.

/** @typedef {(path: string) => Promise<any>} Read resolves to null for a missing key */
/** @typedef {{ name: string, note: string, path?: string, type?: string }} Key The Key layer can show a key that has a type. */
/** @typedef {{ title: string, list(read: Read, prefix: string, after: string): Promise<{ keys: Key[], next?: string }> }} Kind */

const pageSize = 50;
const pageQuery = (/** @type {string} */ prefix, /** @type {string} */ after) =>
  new URLSearchParams({ limit: String(pageSize), ...(prefix && { prefix }), ...(after && { after }) });
const registerKey = (/** @type {string} */ name, note = '') =>
  ({ name, note, type: 'register', path: `registers/${encodeURIComponent(name)}` });

/** @type {Kind[]} */
const kinds = [
  {
    title: 'Registers',
    async list(read, prefix, after) {
      /** @type {{ registers: { key: string, version: number }[], next?: string }} */
      const { registers, next } = await read(`registers?values=false&${pageQuery(prefix, after)}`);
      return { keys: registers.map(({ key, version }) => registerKey(key, `version ${version}`)), next };
    },
  },
  {
    title: 'Locks',
    async list(read, prefix, after) {
      /** @type {{ names: string[], next?: string }} */
      const { names, next } = await read(`recipes/lock?${pageQuery(prefix, after)}`);
      return { keys: names.map(name => ({ name, note: '', path: `recipes/lock/${encodeURIComponent(name)}` })), next };
    },
  },
  {
    title: 'CRDTs',
    async list(read, prefix, after) {
      /** @type {{ crdts: { name: string, type: string }[] }} */
      const { crdts } = await read('crdts');
      const keys = crdts.filter(({ name }) => name.startsWith(prefix) && name > after).sort((a, b) => (a.name < b.name ? -1 : 1))
        .map(({ name, type }) => ({ name, note: type, type }));
      return { keys: keys.slice(0, pageSize), next: keys.length > pageSize ? keys[pageSize - 1].name : undefined };
    },
  },
];

/** @param {{ base: string }} connection */
export function startKeyBrowser(connection) {
  const prefix = /** @type {HTMLInputElement} */ (find('#register-name'));
  let page = { kind: kinds[0], after: '' };
  /** @type {Key | undefined} */
  let selected;
  prefix.oninput = () => list({ ...page, after: '' });
  find('#register-form').onsubmit = event => {
    event.preventDefault();
    if (page.kind === kinds[0] && prefix.value) show(registerKey(prefix.value));
  };
  whileShown(['data'], 3000, async () => location.hash === '#data/keys' && Promise.all([list(page), selected && show(selected)]));

  /** @type {Read} */
  async function read(path) {
    const reply = await call('GET', `${connection.base}/v1/${path}`, undefined, { Accept: 'application/json' });
    if (reply.status === 404) return null;
    if (reply.outcome !== 'done') throw new Error(`This cannot be read: ${reasonOf(reply)}.`);
    return reply.body;
  }

  /** @param {{ kind: Kind, after: string }} wanted */
  async function list(wanted) {
    const { kind, after } = page = wanted;
    render(find('#key-kinds'), kinds.map(each =>
      h('button', { type: 'button', 'aria-pressed': String(each === kind), onclick: () => list({ kind: each, after: '' }) }, each.title)));
    const content = await kind.list(read, prefix.value, after).then(({ keys, next }) => [
      h('ul', {}, keys.map(key => h('li', {}, h('button', { type: 'button', class: 'link', onclick: () => show(key) }, key.name), key.note))),
      keys.length === 0 && !next && h('p', { class: 'quiet' }, 'No keys found.'),
      after && h('button', { type: 'button', onclick: () => list({ kind, after: '' }) }, 'First page'),
      next && h('button', { type: 'button', onclick: () => list({ kind, after: next }) }, 'Next page'),
    ], failure);
    if (page === wanted) render(find('#keys'), content);
  }

  /** @param {Key} key */
  async function show(key) {
    const fragment = key.type && keyFragment(key.type, key.name);
    if (!key.path) {
      // A CRDT has no single value: each node has its own.
      location.hash = fragment ?? '';
      return;
    }
    selected = key;
    // Without a quorum the value is unavailable, but the reachable replicas can still be inspected.
    const parts = await Promise.all([
      read(key.path).then(body => [body ? describe(body.state ?? body) : h('p', {}, 'The key does not exist.')], failure),
      key.path.startsWith('registers/')
        ? read(`${key.path}/replicas`).then(body => [h('h4', {}, 'Replicas'), describe(Object.values(body).find(Array.isArray))], failure) : [],
    ]);
    const link = fragment && h('p', {}, h('a', { href: fragment }, 'Show it on every node'));
    if (selected === key) render(find('#register'), [h('h3', {}, key.name), link, ...parts.flat()]);
  }
}

const failure = (/** @type {Error} */ error) => [h('p', {}, error.message)];

/** JSON as nested lists and tables. @param {any} value @returns {import('./render.js').Child} */
function describe(value) {
  if (value === null || typeof value !== 'object') return String(value ?? '');
  if (!Array.isArray(value)) return h('dl', {}, Object.entries(value).flatMap(([name, part]) => [h('dt', {}, name), h('dd', {}, describe(part))]));
  if (value.length === 0 || value.some(row => !row || typeof row !== 'object')) return JSON.stringify(value);
  const columns = [...new Set(value.flatMap(Object.keys))];
  return h('table', {},
    h('thead', {}, h('tr', {}, columns.map(column => h('th', { scope: 'col' }, column)))),
    h('tbody', {}, value.map(row => h('tr', {}, columns.map(column => h('td', {}, describe(row[column])))))));
}
