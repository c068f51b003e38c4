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
const [{ Draft }, { Outbox }, { apply, difference }] =
  await Promise.all(['draft.js', 'outbox.js', 'changes.js'].map(name => import(pathToFileURL(join(served, name)))));

const at = (index, deleted, insert = '') => ({ index, delete: deleted, insert });
const spliced = (text, splice) => text.slice(0, splice.index) + splice.insert + text.slice(splice.index + splice.delete);
const reply = (status, body) => ({ status, json: async () => body });

function opened(text, ...typed) {
  const draft = new Draft();
  draft.takeText('0', text);
  for (const splice of typed) draft.type(splice);
  return draft;
}

function seeded(seed) {
  return bound => Math.floor((seed = Math.imul(seed, 1664525) + 1013904223 >>> 0) / 2 ** 32 * bound);
}

/**
 * Three editors on links that delay, reorder and lose requests and replies. Every typed character is unique.
 * The missed edits have their deleted text blanked, and either one origin per editor or one for all.
 */
async function simulate(seed, sharesOrigin) {
  const random = seeded(seed);
  const node = { text: '', revision: 0, log: [] };
  const [typed, deleted, screens, network] = [[], new Set(), new Set(), []];
  let isFaulty = true;
  const editors = [0, 1, 2].map(() => {
    const editor = { draft: opened(''), stream: [] };
    editor.outbox = new Outbox(editor.draft, edit => new Promise((resolve, reject) => {
      const fault = isFaulty && ['timeout', 'lost'][random(8)];
      if (fault) network.push(reject);
      if (fault === 'lost') return;
      network.push(() => {
        const isCurrent = edit.revision === `${node.revision}`;
        if (isCurrent) {
          node.text = spliced(node.text, edit);
          node.revision++;
          node.log.push({ ...edit, editor });
          for (const each of editors) each.stream.push(draft => draft.takeChange(`${+edit.revision + 1}`, [edit], each === editor));
        }
        network.push(() => resolve(isCurrent ? reply(200, { outcome: 'accepted' }) : reply(409, { outcome: 'stale' })));
      });
    }));
    return editor;
  });

  function type({ draft }) {
    const characters = [...draft.text];
    const added = Array.from({ length: random(4) }, (_, i) => String.fromCodePoint([0x4E00, 0x20000][random(2)] + typed.length + i));
    typed.push(...added);
    for (const gone of characters.splice(random(characters.length + 1), random(2) * random(5), ...added)) deleted.add(gone);
    draft.type(difference(draft.text, characters.join('')));
  }

  /** The node forgets its revisions. */
  function restart() {
    const revision = `${++node.revision}`;
    const stored = text => text.replace(/./gu, each => (node.text.includes(each) ? each : ' '.repeat(each.length)));
    for (const editor of editors) {
      const missed = node.log.filter(edit => +edit.revision >= +editor.draft.revision)
        .map(edit => ({ ...edit, insert: stored(edit.insert) }));
      const firstIsLocal = Boolean(missed[0]?.insert) && (sharesOrigin || missed[0].editor === editor);
      editor.stream = [draft => draft.takeMissed(revision, missed, firstIsLocal)];
    }
  }

  for (let step = 0; isFaulty || network.length > 0 || editors.some(each => each.stream.length > 0 || !each.draft.isSaved); step++) {
    assert.ok(step < 20_000, 'the editors never finish saving');
    isFaulty = step < 250;
    const editor = editors[random(3)];
    const isOffline = isFaulty && editor === editors[Math.floor(step / 40) % 4];
    if (isFaulty && random(5) === 0) type(editor);
    if (isFaulty && random(80) === 0) restart();
    screens.add(editor.draft.text);
    if (isOffline) continue;
    if (editor.stream.length > 0) assert.equal(apply(editor.draft.text, editor.stream.shift()(editor.draft)), editor.draft.text);
    editor.outbox.send();
    network.splice(random(network.length), 1)[0]?.();
    await settle();
  }

  for (const { draft } of editors) assert.equal(draft.text, node.text);
  assert.deepEqual([...node.text].sort(), typed.filter(each => !deleted.has(each)).sort());
  for (const screen of screens) {
    assert.deepEqual([...node.text].filter(each => screen.includes(each)), [...screen].filter(each => !deleted.has(each)));
  }
}

test('every character that was not deleted is stored once, in the order that each editor saw', async () => {
  for (let seed = 1; seed <= 600; seed++) await assert.doesNotReject(simulate(seed, seed > 300), `seed ${seed}`);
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
    draft.takeChange('1', [other], false);
    assert.equal(draft.text, expected);
  }
});

test('after a restart, the missed edits tell whether the edit in flight was applied', () => {
  for (const [own, missed, firstIsLocal, expected] of [
    [at(1, 0, 'XY'), [], false, 'aXYa'],
    [at(1, 0, 'XY'), [at(1, 0, 'XY')], false, 'aXYXYa'],
    [at(1, 0, 'XY'), [at(1, 0, 'XYZ')], true, 'aXYZa'],
    [at(1, 0, 'XY'), [at(1, 0, '  '), at(1, 2)], true, 'aa'],
    [at(1, 0, 'XY'), [at(1, 0, ' Y'), at(1, 1)], true, 'aYa'],
    [at(1, 0, 'XY'), [at(1, 0, '  ')], true, 'aXY  a'],
    [at(1, 0, 'XY'), [at(1, 0, 'X')], true, 'aXYXa'],
    [at(1, 0, 'XY'), [at(0, 0, 'XY')], true, 'XYaXYa'],
    [at(1, 1), [at(1, 1)], false, 'a'],
    [at(1, 1), [at(0, 1)], false, ''],
  ]) {
    const draft = opened('aa', own);
    draft.next();
    draft.takeMissed('1', missed, firstIsLocal);
    assert.deepEqual([draft.text, draft.isSaved], [expected, missed.reduce(spliced, 'aa') === expected]);
  }
});

test("an insertion that cannot be told from a colleague's is shown to the user", () => {
  for (const [missed, outcome, expected] of [
    [[at(1, 0, '   '), at(1, 3)], undefined, ['XY']],
    [[at(1, 0, 'X '), at(2, 1)], undefined, ['XY']],
    [[at(1, 0, 'XYZ')], undefined, ['XY']],
    [[at(1, 0, '  '), at(1, 2)], 'accepted', []],
    [[at(1, 0, 'XY'), at(0, 0, 'Z')], undefined, ['XY']],
    [[at(1, 0, 'Z')], undefined, []],
    [[], undefined, []],
  ]) {
    const draft = opened('aa', at(1, 0, 'XY'));
    draft.next().outcome = outcome;
    draft.takeMissed('1', missed, true);
    assert.deepEqual(draft.doubtful, expected);
  }
});

test('typing survives if the node lacks the version that the editor saw', () => {
  const draft = opened('pay 100 coins soon', at(8, 0, 'new '));
  draft.next();
  draft.takeText('1', 'Pay 100 coins');
  assert.deepEqual([draft.text, draft.isSaved, draft.doubtful], ['Pay 100 new coins', false, ['new ']]);
});

test("an edit that timed out is not mistaken for a colleague's identical one", async () => {
  const draft = opened('a', at(1, 0, 'b'));
  await new Outbox(draft, async () => reply(503, { outcome: 'unknown' })).send();
  draft.takeChange('1', [at(1, 0, 'b')], false);
  assert.deepEqual([draft.text, draft.isSaved], ['abb', false]);
});

test('an insertion that the node has only in memory is kept for the user', async () => {
  const draft = opened('a', at(1, 0, 'b'));
  await new Outbox(draft, async () => draft.takeChange('1', [at(1, 0, 'b')], true) && reply(503, { outcome: 'unknown' })).send();
  draft.takeText('2', 'a');
  assert.deepEqual(draft.doubtful, ['b']);
});

test("undo and redo leave another editor's text alone", () => {
  const draft = opened('one two', at(0, 3, '1'), at(5, 0, ' 3'));
  draft.type(at(7, 0, '4'), true);
  draft.takeChange('1', [at(4, 0, 'and ')], false);
  const texts = ['undo', 'undo', 'undo', 'redo', 'redo'].map(action => draft[action]() && draft.text);
  assert.deepEqual(texts, ['1 and two', 'one and two', null, '1 and two', '1 and two 34']);
});

test('a rejected paste is reported, deletes nothing and can be undone', async () => {
  const [draft, posted] = [opened('old', at(0, 3, 'huge')), []];
  const outbox = new Outbox(draft, async edit => posted.push(edit) && reply(413, { error: 'too large' }));
  await outbox.send();
  await outbox.send();
  assert.deepEqual(posted, [{ revision: '0', ...at(0, 0, 'huge') }]);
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
