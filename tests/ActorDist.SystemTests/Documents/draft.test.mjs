// Tests the editor's modules without a browser: node draft.test.mjs
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

// A node serves both folders under one path.
const served = mkdtempSync(join(tmpdir(), 'editor-'));
process.on('exit', () => rmSync(served, { recursive: true }));
for (const folder of ['Assets', 'Vendor']) {
  cpSync(new URL(`../../../src/ActorDist.Node/Page/${folder}`, import.meta.url), served, { recursive: true });
}
writeFileSync(join(served, 'package.json'), '{"type": "module"}');
const [{ Draft }, { Outbox }, { Majority }, { apply, difference }] =
  await Promise.all(['draft.js', 'outbox.js', 'majority.js', 'changes.js'].map(name => import(pathToFileURL(join(served, name)))));

const at = (index, deleted, insert = '') => ({ index, delete: deleted, insert });
const spliced = (text, splice) => text.slice(0, splice.index) + splice.insert + text.slice(splice.index + splice.delete);
const reply = (status, body) => ({ status, json: async () => body });
const change = (splice, author = 'other') => ({ revision: '0.1', splices: [splice], ids: [`${author}:1:${splice.insert.length}`] });
const outboxOf = (draft, post) => new Outbox(draft, post, () => draft.refresh());

function opened(text, ...typed) {
  const draft = new Draft();
  draft.takeText({ revision: '0.0', text, ids: [`first:1:${text.length}`], author: 'me' });
  for (const splice of typed) draft.type(splice);
  return draft;
}

function seeded(seed) {
  return bound => Math.floor((seed = Math.imul(seed, 1664525) + 1013904223 >>> 0) / 2 ** 32 * bound);
}

/** A node whose disk can stall. A restart then loses the latest edits, which a peer may bring back later. */
class Node {
  editors = [];
  isStalled = false;
  /** The insertions that a restart lost and whose resend was refused. They get new IDs. */
  renamed = '';
  #epoch = 0;
  #number = 0;
  #fullAt = '';
  /** Every character, with `inserted` and `deleted` each 'disk', 'memory', 'peer' or undefined. */
  #all = [];

  get text() { return this.#visible.map(each => each.unit).join(''); }

  get #revision() { return `${this.#epoch}.${this.#number}`; }

  get #visible() { return this.#all.filter(each => Node.#isHere(each.inserted) && !Node.#isHere(each.deleted)); }

  static #isHere(place) { return place === 'disk' || place === 'memory'; }

  get stored() { return this.#all.filter(each => each.inserted === 'disk' && each.deleted !== 'disk').map(each => each.unit); }

  #nextId(author) { return this.#all.filter(each => each.id.startsWith(`${author}:`) && Node.#isHere(each.inserted)).length + 1; }

  edit(edit) {
    const [author, first] = edit.id?.split(':') ?? [];
    // A node asks its peers before it refuses an earlier incarnation's ID.
    const isForeign = edit.insert && !author.startsWith(`${this.#epoch}.`);
    const refusal = edit.insert && this.#fullAt === this.#revision && 413;
    if (refusal && isForeign && this.#all.some(each => each.inserted === 'peer')) this.gossip();
    if (edit.delete || edit.insert && +first + edit.insert.length > this.#nextId(author)) {
      if (edit.revision !== this.#revision) return reply(409, { outcome: 'stale' });
      if (refusal && this.#all.some(each => each.id === edit.id)) this.renamed += edit.insert;
      if (refusal) return reply(refusal, { error: 'refused' });
      if (edit.id) assert.equal(+first, this.#nextId(author), 'the next ID');
      const visible = this.#visible;
      const added = edit.insert.split('').map((unit, i) => {
        const id = `${author}:${+first + i}`;
        return { ...this.#all.find(each => each.id === id), id, unit, inserted: 'memory' };
      });
      for (const each of visible.slice(edit.index, edit.index + edit.delete)) each.deleted = 'memory';
      this.#all = this.#all.filter(each => !added.some(({ id }) => id === each.id));
      this.#all.splice(this.#all.indexOf(visible[edit.index - 1]) + 1, 0, ...added);
      this.#publish(visible);
    }
    if (this.isStalled) return reply(503, { outcome: 'unknown' });
    this.#move('memory', 'disk');
    return reply(200, { outcome: 'accepted', revision: this.#revision });
  }

  restart(survivesOn) {
    this.#move('memory', survivesOn);
    [this.#epoch, this.#number, this.isStalled] = [this.#epoch + 1, 0, false];
    const whole = { revision: this.#revision, text: this.text, ids: this.#visible.map(each => `${each.id}:1`) };
    this.editors.forEach((editor, i) => { editor.stream = [draft => draft.takeText({ ...whole, author: `${whole.revision}-${i}` })]; });
  }

  gossip() {
    const visible = this.#visible;
    this.#move('peer', 'memory');
    this.#publish(visible);
  }

  /** Rejects insertions until the next revision. */
  fill() { this.#fullAt = this.#revision; }

  #move(from, to) {
    for (const each of this.#all) for (const fact of ['inserted', 'deleted']) if (each[fact] === from) each[fact] = to;
  }

  #publish(before) {
    const after = this.#visible;
    const added = after.filter(each => !before.includes(each));
    const splices = [
      ...before.flatMap((each, i) => (after.includes(each) ? [] : [at(i, 1)])).reverse(),
      ...added.map(each => at(after.indexOf(each), 0, each.unit))];
    this.#number++;
    const event = { revision: this.#revision, splices, ids: added.map(each => `${each.id}:1`) };
    for (const { stream } of this.editors) stream.push(draft => draft.takeChange(event));
  }
}

/** Three editors on links that delay, reorder and lose requests and replies. Every typed character is unique. */
async function simulate(seed, losesWrites) {
  const random = seeded(seed);
  const node = new Node();
  const [typed, deleted, screens, network] = [[], new Set(), new Set(), []];
  let isFaulty = true;
  const editors = node.editors = [0, 1, 2].map(() => {
    const draft = new Draft();
    const outbox = outboxOf(draft, edit => new Promise((resolve, reject) => {
      const fault = isFaulty && ['timeout', 'lost'][random(8)];
      if (fault) network.push(reject);
      if (fault !== 'lost') network.push(() => network.push(resolve.bind(null, node.edit(edit))));
    }));
    return { draft, outbox, erased: new Set() };
  });
  node.restart('disk');
  for (const { draft, stream } of editors) stream.shift()(draft);

  function type({ draft, erased }) {
    const characters = [...draft.text];
    const added = Array.from({ length: random(4) }, (_, i) => String.fromCodePoint([0x4E00, 0x20000][random(2)] + typed.length + i));
    typed.push(...added);
    for (const gone of characters.splice(random(characters.length + 1), random(2) * random(5), ...added)) {
      deleted.add(gone);
      erased.add(gone);
    }
    draft.type(difference(draft.text, characters.join('')));
  }

  for (let step = 0; isFaulty || network.length > 0 || editors.some(each => each.stream.length > 0 || !each.draft.isSaved); step++) {
    assert.ok(step < 20_000, 'the editors never finish saving');
    isFaulty = step < 250;
    const editor = editors[random(3)];
    const isOffline = isFaulty && editor === editors[Math.floor(step / 40) % 4];
    if (isFaulty && random(5) === 0) type(editor);
    if (isFaulty && random(80) === 0) node.restart(losesWrites ? [undefined, 'peer'][random(2)] : 'disk');
    node.isStalled = isFaulty && node.isStalled !== (random(40) === 0);
    if (isFaulty && random(30) === 0) node.fill();
    if (step === 250 || isFaulty && random(40) === 0) node.gossip();
    if (!losesWrites && editor.draft.isSaved) assert.ok(!node.stored.some(unit => editor.erased.has(unit)), 'a deletion is not saved');
    screens.add(editor.draft.text);
    if (isOffline) continue;
    if (editor.stream.length > 0) assert.equal(apply(editor.draft.text, editor.stream.shift()(editor.draft)), editor.draft.text);
    editor.outbox.send();
    network.splice(random(network.length), 1)[0]?.();
    await settle();
  }

  for (const { draft } of editors) assert.equal(draft.text, node.text);
  // A colleague's deletion that was lost in the same restart knows only the old IDs.
  for (const each of node.renamed) if (node.text.includes(each)) deleted.delete(each);
  assert.deepEqual([...node.text].sort(), typed.filter(each => !deleted.has(each)).sort());
  // Two editors whose lost insertions were adjacent can resend them in either order.
  for (const screen of losesWrites ? [] : screens) {
    assert.deepEqual([...node.text].filter(each => screen.includes(each)), [...screen].filter(each => !deleted.has(each)));
  }
}

test('every character that was not deleted is stored once, in the order that each editor saw', async () => {
  for (let seed = 1; seed <= 600; seed++) await assert.doesNotReject(simulate(seed, false), `seed ${seed}`);
});

test('every character that was not deleted is stored once, even if restarts lose edits that editors and peers saw', async () => {
  for (let seed = 1; seed <= 300; seed++) await assert.doesNotReject(simulate(seed, true), `seed ${seed}`);
});

/** Nodes that exchange nothing unless they are told to. */
class Replicas {
  #nodes = [0, 1, 2].map(epoch => ({ epoch, number: 0, order: [], deleted: new Set() }));
  #streams = 0;

  textOf(index) { return this.#visible(this.#nodes[index]).map(each => each.unit).join(''); }

  /** Opens a stream to a node. Its `post` applies an edit there. */
  connect(index, draft) {
    const node = this.#nodes[index];
    const ids = this.#visible(node).map(each => `${each.id}:1`);
    draft.takeText({ revision: this.#revision(node), text: this.textOf(index), ids, author: `author${++this.#streams}` });
    return edit => this.#edit(node, edit, draft);
  }

  merge(from, to) {
    const target = this.#nodes[to];
    let place = -1;
    for (const each of [...this.#nodes[from].order]) {
      const found = target.order.findIndex(({ id }) => id === each.id);
      place = found >= 0 ? found : place + 1;
      if (found < 0) target.order.splice(place, 0, each);
    }
    for (const id of this.#nodes[from].deleted) target.deleted.add(id);
    target.number++;
  }

  #revision(node) { return `${node.epoch}.${node.number}`; }

  #visible(node) { return node.order.filter(({ id }) => !node.deleted.has(id)); }

  #edit(node, edit, draft) {
    const has = id => node.order.some(each => each.id === id);
    if (edit.delete > 0 || (edit.insert && !has(edit.id))) {
      assert.equal(edit.revision, this.#revision(node));
      const [author, first] = edit.id?.split(':') ?? [];
      assert.ok(!edit.insert || +first === 1 || has(`${author}:${first - 1}`), `${edit.id} follows a gap`);
      const before = this.#visible(node);
      const added = [...edit.insert].map((unit, i) => ({ id: `${author}:${+first + i}`, unit }));
      node.order.splice(node.order.indexOf(before[edit.index - 1]) + 1, 0, ...added);
      for (const { id } of before.slice(edit.index, edit.index + edit.delete)) node.deleted.add(id);
      node.number++;
      draft.takeChange({ revision: this.#revision(node), splices: [edit], ids: edit.insert ? [`${edit.id}:${edit.insert.length}`] : [] });
    }
    return reply(200, { outcome: 'accepted', revision: this.#revision(node) });
  }
}

test('the typing stays on the screen and reaches the last node, whichever nodes the editor has used', async () => {
  for (let seed = 1; seed <= 300; seed++) {
    const random = seeded(seed);
    const replicas = new Replicas();
    const draft = new Draft();
    let node = 0;
    let post = replicas.connect(node, draft);
    let isFaulty = true;
    const outbox = outboxOf(draft, async edit => {
      const fault = isFaulty && ['lost', 'unanswered'][random(8)];
      const answer = fault !== 'lost' && post(edit);
      return fault ? Promise.reject(new Error(fault)) : answer;
    });
    let expected = '';
    for (let step = 0; isFaulty || !draft.isSaved; step++) {
      assert.ok(step < 2000, `seed ${seed}: the editor never finishes saving`);
      isFaulty = step < 120;
      if (isFaulty && random(3) === 0) {
        const index = random(expected.length + 1);
        const splice = at(index, Math.min(random(2) * random(3), expected.length - index), `${step},`.slice(0, random(4)));
        draft.type(splice);
        expected = spliced(expected, splice);
      }
      if (isFaulty && random(15) === 0) {
        node = random(3);
        if (random(2) === 0) replicas.merge(random(3), node);
        post = replicas.connect(node, draft);
      }
      await outbox.send();
      assert.equal(draft.text, expected, `seed ${seed}, step ${step}`);
    }
    assert.equal(replicas.textOf(node), expected, `seed ${seed}`);
    for (const other of [0, 1, 2]) replicas.merge(other, node);
    assert.equal(replicas.textOf(node), expected, `seed ${seed}, after the other nodes have returned`);
  }
});

test('stored typing that no replica has any more gets new IDs if the next node rejects the old ones', async () => {
  const draft = opened('ac', at(1, 0, 'b'));
  const accepted = reply(200, { outcome: 'accepted', revision: '0.1' });
  await outboxOf(draft, async () => draft.takeChange(change(at(1, 0, 'b'), 'me')) && accepted).send();
  draft.takeText({ revision: '1.0', text: '<ac', ids: ['other:1:1', 'first:1:2'], author: 'new' });
  const posted = [];
  const outbox = outboxOf(draft, async edit => posted.push(edit) && reply(409, { error: 'cannot use that id' }));
  await outbox.send();
  await outbox.send();
  assert.deepEqual(posted, ['me:1', 'new:1'].map(id => ({ revision: '1.0', ...at(2, 0, 'b'), id })));
  assert.equal(draft.text, '<abc');
});

test('concurrent edits of one place both take effect', () => {
  for (const [text, own, other, expected] of [
    ['abc', at(1, 0, 'X'), at(1, 0, 'Y'), 'aXYbc'],
    ['abc', at(0, 0, 'X'), at(3, 0, 'Y'), 'XabcY'],
    ['a\r\n', at(3, 0, 'X'), at(0, 0, '\r\n'), '\r\na\r\nX'],
    ['abc', at(1, 1), at(1, 1), 'ac'],
    ['abcd', at(1, 2, 'X'), at(2, 0, 'Y'), 'aXYd'],
    ['abcd', at(1, 2, 'X'), at(0, 2, 'Y'), 'YXd'],
    ['abcd', at(0, 2, 'X'), at(1, 3, 'Y'), 'XY'],
    ['abcd', at(1, 1, 'X'), at(0, 4), 'X'],
    ['abcd', at(0, 4, 'X'), at(1, 2, 'Y'), 'XY'],
    ['abcd', at(0, 4), at(1, 2), ''],
  ]) {
    const draft = opened(text, own);
    draft.takeChange(change(other));
    assert.equal(draft.text, expected);
  }
});

test("after a restart, the edit in flight is told from a colleague's identical one", async () => {
  for (const [own, text, ids, expected] of [
    [at(1, 0, 'XY'), 'aa', 'first:1:2', 'aXYa'],
    [at(1, 0, 'XY'), 'aXYa', 'first:1:1 other:1:2 first:2:1', 'aXYXYa'],
    [at(1, 0, 'XY'), 'aXYa', 'first:1:1 me:1:2 first:2:1', 'aXYa'],
    [at(1, 0, 'XY'), 'aYa', 'first:1:1 me:2:1 first:2:1', 'aYa'],
    [at(1, 1), 'a', 'first:1:1', 'a'],
    [at(1, 1), 'a', 'first:2:1', ''],
  ]) {
    const draft = opened('aa', own);
    await outboxOf(draft, async () => reply(503, { outcome: 'unknown' })).send();
    draft.takeText({ revision: '1.0', text, ids: ids.split(' '), author: 'new' });
    assert.equal(draft.text, expected);
  }
});

test('an insertion that the node had only in memory is resent in its place, with a new ID only if the node asks', async () => {
  const [draft, posted] = [opened('ac', at(1, 0, 'b')), []];
  await outboxOf(draft, async () => draft.takeChange(change(at(1, 0, 'b'), 'me')) && reply(503, { outcome: 'unknown' })).send();
  assert.equal(draft.isSaved, false);
  draft.takeText({ revision: '1.0', text: '<ac', ids: ['other:1:1', 'first:1:2'], author: 'new' });
  const outbox = outboxOf(draft, async edit => posted.push(edit) && reply(409, { error: 'cannot use that id' }));
  await outbox.send();
  await outbox.send();
  assert.deepEqual(posted, ['me:1', 'new:1'].map(id => ({ revision: '1.0', ...at(2, 0, 'b'), id })));
});

test("undo and redo leave another editor's text alone", () => {
  const draft = opened('one two', at(0, 3, '1'), at(5, 0, ' 3'));
  draft.type(at(7, 0, '4'), true);
  draft.takeChange(change(at(4, 0, 'and ')));
  const texts = ['undo', 'undo', 'undo', 'redo', 'redo'].map(action => draft[action]() && draft.text);
  assert.deepEqual(texts, ['1 and two', 'one and two', null, '1 and two', '1 and two 34']);
});

test('redo follows a remote edit that came after the undo', () => {
  const draft = opened('ac', at(1, 0, 'b'));
  draft.undo();
  draft.takeChange(change(at(0, 0, '<<')));
  draft.redo();
  assert.equal(draft.text, '<<abc');
});

test('a rejected resend of an insertion that the node has keeps its ID', async () => {
  const [draft, posted] = [opened('ac', at(1, 0, 'b')), []];
  draft.next();
  draft.takeChange(change(at(1, 0, 'b'), 'me'));
  const outbox = outboxOf(draft, async edit => posted.push(edit.id) && reply(409, { error: 'refused' }));
  await outbox.send();
  await outbox.send();
  assert.deepEqual([posted, draft.isSaved], [['me:1', 'me:1'], false]);
});

test('a rejected deletion can be undone', async () => {
  const draft = opened('abc', at(1, 1));
  await outboxOf(draft, async () => reply(400, { error: 'refused' })).send();
  draft.undo();
  assert.deepEqual([draft.text, draft.isSaved], ['abc', true]);
});

test('a deletion is saved only once the node confirms that it is on disk', async () => {
  const [draft, posted] = [opened('abc', at(1, 1)), []];
  const replies = [reply(503, { outcome: 'unknown' }), reply(200, { outcome: 'accepted', revision: '0.1' })];
  const outbox = outboxOf(draft, async edit => posted.push(edit) && replies.shift());
  const deletion = outbox.send();
  draft.takeChange(change(at(1, 1)));
  await Promise.all([outbox.send(), deletion]);
  assert.deepEqual([posted.length, draft.isSaved], [1, false]);
  await outbox.send();
  assert.deepEqual([posted[1], draft.isSaved], [{ revision: '0.1', ...at(0, 0), id: 'me:1' }, true]);
});

test('a majority has an edit only after a successful write that began after it', async () => {
  const answers = [];
  const majority = new Majority(() => new Promise(resolve => { answers.push(resolve); }));
  majority.noteStored();
  const first = majority.confirm();
  majority.noteStored();
  answers.shift()({ ok: true });
  await settle();
  assert.equal(majority.hasAll, false);
  answers.shift()({ ok: false });
  await first;
  assert.deepEqual([majority.hasAll, majority.isMissing], [false, true]);
  const retry = majority.confirm();
  answers.shift()({ ok: true });
  await retry;
  assert.deepEqual([majority.hasAll, majority.isMissing], [true, false]);
});

test('a rejected paste is reported, deletes nothing and can be undone', async () => {
  const [draft, posted] = [opened('old', at(0, 3, 'huge')), []];
  const outbox = outboxOf(draft, async edit => posted.push(edit) && reply(413, { error: 'too large' }));
  await outbox.send();
  await outbox.send();
  assert.deepEqual(posted, [{ revision: '0.0', ...at(0, 0, 'huge'), id: 'me:1' }]);
  assert.match(outbox.error, /^too large.*delete some text/);
  draft.undo();
  assert.deepEqual([draft.text, draft.isSaved, outbox.error], ['old', true, '']);
});

test('a difference follows the caret and never splits a surrogate pair', () => {
  assert.deepEqual([difference('aa', 'aaa', 1), difference('aaa', 'aa', 1)], [at(0, 0, 'a'), at(1, 1)]);
  const random = seeded(1);
  const word = () => Array.from({ length: random(6) }, () => ['a', 'b', '\u{1F40C}', '\u{1F40D}', '\u{1F00C}'][random(5)]).join('');
  for (let round = 0; round < 5000; round++) {
    const [from, to] = [word(), word()];
    const splice = difference(from, to, random(to.length + 1));
    assert.equal(spliced(from, splice), to);
    assert.ok(spliced(from, { ...splice, insert: ` ${splice.insert} ` }).isWellFormed(), `${from} to ${to}`);
  }
});
