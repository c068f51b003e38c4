// Tests the dashboard's caption and timeline without a browser: node story.test.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './served.mjs';

const { narrate } = await load('narration.js');
const { Run } = await load('run.js');
const { buttonsOf, errorOf } = await load('storybuttons.js');
const { mergeSteps } = await load('steps.js');

const removal = (at, id, outcome) => ({ at, endedAt: at + 1, id, group: 'web', change: -2, via: 'n1', ranOn: 'n2', shard: '7', outcome });
/** The story's first request, which makes web its group. */
const fill = { ...removal(1, 'add-1', 'executed'), change: 6 };

/** `deletions` has the time of each server's deletion in the cloud. `change` is the cluster's change at the time 50. */
function runOf(attempts, deletions, change = {}, seconds = []) {
  const groups = [{ at: 0, name: 'web', servers: [], deleted: deletions.map((at, i) => ({ id: `srv-${i}`, at })) }];
  const first = { at: 0, states: { n1: 'up', n2: 'up', n3: 'up' }, owners: { 7: 'n2' }, coordinators: [], links: {} };
  const frames = [first, { ...first, at: 50, ...change }];
  const run = Object.assign(new Run(), { isLab: true, replicaSets: [{ at: 0, names: ['n1', 'n2', 'n3'] }] });
  run.take({ now: 100, frames, attempts, groups, steps: [], seconds });
  return run;
}

function captionOf(run) {
  const { fact, next } = narrate(run, run.at(Infinity), Infinity);
  return { fact, next };
}

const caption = (...run) => captionOf(runOf(...run));

test('a retry that removes nothing more leads to the last button', () => {
  const { fact, next } = caption([fill, removal(10, 'a', 'executed'), removal(20, 'a', 'repeat')], [12, 12]);
  assert.equal(fact, 'n2 recognized the ID a, and the cloud has deleted 2 servers in all');
  assert.equal(next, 'Retry with a new ID');
});

test('a new ID is neither suggested nor possible for a group of the user', () => {
  const run = runOf([fill, ...['executed', 'repeat'].map((outcome, i) => ({ ...removal(10 + 10 * i, 'a', outcome), group: 'mine' }))], []);
  assert.equal(captionOf(run).next, 'Remove two');
  assert.deepEqual(buttonsOf(run).filter(({ isEnabled }) => !isEnabled).map(({ name }) => name), ['new-id']);
});

test('a retry that removes two more is not told as a success, whatever the node answers', () => {
  for (const outcome of ['executed', 'repeat']) {
    const { fact, next } = caption([removal(10, 'a', 'unanswered'), removal(20, 'a', outcome)], [12, 12, 22, 22]);
    assert.match(fact, /, but the cloud has deleted 4 servers, where the customer asked for 2$/);
    assert.equal(next, undefined);
  }
});

test('a retry is not blamed for the deletions of a later request', () => {
  const { fact } = caption([removal(10, 'a', 'executed'), removal(20, 'b', 'executed'), removal(30, 'a', 'repeat')], [12, 12, 22, 22]);
  assert.equal(fact, 'n2 recognized the ID a, and the cloud has deleted 4 servers in all, for 2 different IDs');
});

test('a retry is not blamed for the late deletions of an earlier request', () => {
  const attempts = [fill, removal(10, 'a', 'executed'), removal(20, 'b', 'executed'), removal(30, 'b', 'repeat')];
  const { next } = caption(attempts, [22, 22, 24, 24]);
  assert.equal(next, 'Retry with a new ID');
});

test('a retry is not blamed for servers that were deleted before its request', () => {
  const { next } = caption([fill, removal(10, 'a', 'executed'), removal(20, 'a', 'repeat')], [5, 12, 12]);
  assert.equal(next, 'Retry with a new ID');
});

test('a request is not credited with the late deletions of an earlier one', () => {
  const { fact } = caption([removal(10, 'a', 'executed'), removal(20, 'b', 'executed')], [22, 22, 24, 24]);
  assert.equal(fact, 'n2 owns b and executed it, and the cloud deleted 4 servers, for 2 different IDs');
});

test('a request is not counted together with a failed one, or with one for another group', () => {
  for (const other of [removal(10, 'a', 'failed'), { ...removal(10, 'a', 'executed'), group: 'api' }]) {
    const { fact } = caption([other, removal(20, 'b', 'executed')], [22, 22]);
    assert.equal(fact, 'n2 owns b and executed it, and the cloud deleted 2 servers');
  }
});

test('a request is not credited with the deletions of another group', () => {
  const run = runOf([removal(10, 'a', 'executed')], [12, 12]);
  run.groups.push({ at: 30, name: 'api', servers: [], deleted: [{ id: 'srv-9', at: 25 }] });
  assert.equal(captionOf(run).fact, 'n2 owns a and executed it, and the cloud deleted 2 servers');
});

test('no button works while the drawing is rewound', () => {
  const run = runOf([fill, removal(10, 'a', 'executed')], [12, 12]);
  assert.deepEqual(buttonsOf(run, true).map(({ isEnabled }) => isEnabled), [true, true, true, true]);
  assert.deepEqual(buttonsOf(run, false).map(({ isEnabled }) => isEnabled), [false, false, false, false]);
});

test('the error of a press ends with the repair', () => {
  const run = runOf([], [], { states: { n1: 'up', n2: 'dead', n3: 'up' } });
  const press = { error: 'Press Repair.', endedAt: 60 };
  assert.equal(errorOf(run, press), 'Press Repair.');
  run.take({ now: 200, frames: [{ ...run.at(0), at: 150 }], steps: [], seconds: [] });
  assert.equal(errorOf(run, press), '');
});

test('a kill after a failed request replaces its caption', () => {
  const shown = caption([removal(10, 'a', 'failed')], [], { states: { n1: 'up', n2: 'dead', n3: 'up' } });
  assert.deepEqual(shown, { fact: 'n2 is dead. 1 shard waits for a new owner', next: 'Repair' });
});

test('a node that bypassed the owner is not called the owner', () => {
  const { fact } = caption([{ ...removal(10, 'a', 'executed'), ranOn: 'n1', bypassedOwner: true }], [12, 12]);
  assert.equal(fact, 'n1 expected a long wait and bypassed the owner n2, so it executed a, and the cloud deleted 2 servers');
});

test('a node on the losing side of a partition is said to stay up and return', () => {
  const shown = caption([], [], {
    states: { n1: 'up', n2: 'up', n3: 'awaiting-majority' },
    links: { 'n1>n3': 'cut', 'n3>n1': 'cut', 'n2>n3': 'cut', 'n3>n2': 'cut' },
  });
  const fact = 'n3 is cut off from the majority. n3 is still running outside the cluster, and will rejoin by itself after the heal';
  assert.deepEqual(shown, { fact, next: 'Heal' });
});

test('under traffic, a kill is suggested only while the cluster can afford one', () => {
  const seconds = [{ at: 90 }];
  assert.equal(caption([], [], {}, seconds).next, 'Kill');
  assert.equal(caption([], [], { states: { n1: 'up', n2: 'up', n3: 'dead' } }, seconds).next, 'Repair');
});

test('a rejected request gives its reason', () => {
  const { fact } = caption([{ ...removal(10, 'a', 'failed'), rejection: 'The ID has another body.' }], []);
  assert.equal(fact, 'a was rejected: The ID has another body');
});

test('merged steps name their mechanism, whatever their wording', () => {
  const steps = ['n4', 'n5'].map((node, at) => ({ at, kind: 'downed', node, by: 'n1', text: '', mechanism: 'crash-evidence' }));
  assert.equal(mergeSteps(steps)[0].text, 'n1 downed n4, n5 on crash evidence, not phi');
});

test('steps that differ only by node share a line, and the two sides of a partition do not', () => {
  const reports = [['n4', 'n1'], ['n1', 'n4'], ['n5', 'n2']];
  const steps = reports.map(([node, by], at) => ({ at, kind: 'unreachable', node, by, text: `${node} is unreachable for ${by}` }));
  const lines = mergeSteps(steps).map(step => step.text);
  assert.deepEqual(lines, ['n4, n5 are unreachable for n1, n2', 'n1 is unreachable for n4']);
});

test('after a move, the caption names the owner that the next button would kill', () => {
  const { fact, next } = caption([removal(10, 'a', 'executed')], [12, 12], { owners: { 7: 'n3' } });
  assert.match(fact, /^n2 executed a, .* n3 now owns a$/);
  assert.equal(next, 'Kill its owner');
});

test('the rounds of one rebalance are one step, and a move back is another', () => {
  const round = (at, from, to) => ({ at, kind: 'moved', text: `1 shard from ${from} to ${to}`, moves: [{ shard: `${at}`, from, to }] });
  const steps = mergeSteps([round(0, 'n1', 'n3'), round(10_000, 'n2', 'n3'), round(20_000, 'n3', 'n1')]);
  assert.deepEqual(steps.map(({ text }) => text), ['2 shards from n1, n2 to n3', '1 shard from n3 to n1']);
});
