// Tests the dashboard's caption and timeline without a browser: node story.test.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './served.mjs';

const { narrate } = await load('narration.js');
const { mergeSteps } = await load('steps.js');

const removal = (at, id, outcome) => ({ at, endedAt: at + 1, id, group: 'web', change: -2, via: 'n1', owner: 'n2', outcome });

/** `deletions` has the time of each server's deletion in the cloud. */
function caption(attempts, deletions, steps = []) {
  const groups = [{ at: 0, name: 'web', servers: [], deleted: deletions.map((at, i) => ({ id: `srv-${i}`, at })) }];
  const run = { isLab: true, now: 100, attempts, groups, steps, seconds: [], replicasAt: () => [] };
  return narrate(run, { states: { n1: 'up', n2: 'up' }, owners: {} }, Infinity);
}

test('a retry that removes nothing more leads to the last button', () => {
  const { fact, next } = caption([removal(10, 'a', 'executed'), removal(20, 'a', 'repeat')], [12, 12]);
  assert.equal(fact, 'n2 recognized the ID a, and the cloud has deleted 2 servers in all');
  assert.equal(next, 'Retry with a new ID');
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
  const { next } = caption([removal(10, 'a', 'executed'), removal(20, 'b', 'executed'), removal(30, 'b', 'repeat')], [22, 22, 24, 24]);
  assert.equal(next, 'Retry with a new ID');
});

test('a retry is not blamed for servers that were deleted before its request', () => {
  const { next } = caption([removal(10, 'a', 'executed'), removal(20, 'a', 'repeat')], [5, 12, 12]);
  assert.equal(next, 'Retry with a new ID');
});

test('a kill after a failed request replaces its caption', () => {
  const kill = { at: 20, kind: 'killed', node: 'n2', text: 'n2 is dead', isFault: true };
  assert.deepEqual(caption([removal(10, 'a', 'failed')], [], [kill]), { fact: 'n2 is dead', next: 'Repair' });
});

test('steps that differ only by node share a line, and the two sides of a partition do not', () => {
  const reports = [['n4', 'n1'], ['n1', 'n4'], ['n5', 'n2']];
  const steps = reports.map(([node, by], at) => ({ at, kind: 'unreachable', node, by, text: `${node} is unreachable for ${by}` }));
  const lines = mergeSteps(steps).map(step => step.text);
  assert.deepEqual(lines, ['n4, n5 are unreachable for n1, n2', 'n1 is unreachable for n4']);
});
