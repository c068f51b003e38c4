// Tests what the Autoscaling view says and draws, without a browser: node groups.test.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './served.mjs';

const { narrateGroup } = await load('groupcaption.js');
const { convergenceMs } = await load('groupchart.js');
const { CloudRecord, stepsOfGroup } = await load('grouprecord.js');

const iso = ms => new Date(ms).toISOString();
const activity = (ms, kind, from, to, more) => ({ time: iso(ms), kind, outcome: 'Done', from, to, ...more });
const ledger = (...entries) => entries.map(([ms, action, server, detail = ''], i) => ({ seq: i + 1, at: iso(ms), action, server, detail }));
const created = activity(0, 'Created', 0, 2);
const names = { policies: [{ id: 'p', name: 'up' }], attempts: [] };

function captionOf(activities, entries, statuses, more) {
  const servers = statuses.map((status, i) => ({ id: `srv-00000${i + 1}`, status }));
  const steps = stepsOfGroup(activities, entries, names);
  const desired = activities.at(-1).to;
  return narrateGroup({ name: 'shop', least: 2, desired, status: 'active', servers, steps, canBreak: true, ...more });
}

test('the real size follows the ledger, and leaves out a failed server but not one that is only listed late', () => {
  const entries = ledger(
    [1, 'created', 'a'], [2, 'created', 'b'], [3, 'faulted', 'b', 'listed-late'], [4, 'faulted', 'a', 'its process exited'],
    [5, 'deleted', 'a'], [6, 'created', 'c']);
  const record = new CloudRecord();
  record.take(entries.slice(0, 4));
  record.take(entries);

  assert.deepEqual(record.sizes.map(({ at, count }) => [at, count]), [[1, 1], [2, 2], [4, 1], [6, 2]]);
});

test('a change names its policy, and its request only if no other was under way', () => {
  const activities = [activity(10, 'PolicyExecuted', 2, 4, { subject: 'p' }), activity(20, 'ScaleAsked', 4, 3)];
  const attempts = [{ id: 'order-1', at: 15, endedAt: 25 }, { id: 'order-2', at: 18, endedAt: 30 }];
  const textsOf = known => stepsOfGroup(activities, [], { ...names, attempts: known }).map(({ text }) => text);

  assert.equal(textsOf([])[0], 'the policy “up” raised the desired size from 2 to 4');
  assert.match(textsOf(attempts.slice(0, 1))[1], /^the request order-1 lowered/);
  assert.match(textsOf(attempts)[1], /^a request lowered/);
});

test('a group is called converged only if the cloud runs the desired number', () => {
  assert.match(captionOf([created], [], ['ACTIVE', 'BUILD']).fact, /converging: 1 of 2 are running$/);
  assert.match(captionOf([created], [], ['ACTIVE', 'ACTIVE', 'DRAINING']).fact, /converging: 1 server must still go$/);
  assert.equal(captionOf([created], [], ['ACTIVE', 'ACTIVE']).next, 'Add two');
  assert.match(captionOf([created], [], [], { problem: 'The quota is reached.' }).fact, /problem: The quota is reached$/);
});

test('a failed server leads to Converge, and a recovery is told only after it is gone', () => {
  const entries = ledger([5, 'faulted', 'srv-000001', 'set to ERROR by the operator']);

  assert.equal(captionOf([created], entries, ['ERROR', 'ACTIVE']).next, 'Converge');
  assert.match(captionOf([created], entries, ['ACTIVE', 'ACTIVE']).fact, /^srv-1 failed\. .* restored it$/);
});

test('a rejected policy run is explained, and gets no column in the chart', () => {
  const activities = [created, activity(10, 'PolicyExecuted', 2, 2, { subject: 'p', outcome: 'CooldownNotMet' })];

  assert.match(captionOf(activities, [], ['ACTIVE', 'ACTIVE']).fact, /^The policy “up” was rejected, because the cooldown/);
  assert.deepEqual(stepsOfGroup(activities, [], names).map(({ label }) => label), ['created', undefined]);
});

test('a cause has a time to converge only if the real size reached the desired one before the next cause', () => {
  const desired = [{ at: 0, count: 2 }];
  const real = [{ at: 300, count: 1 }, { at: 800, count: 2 }];

  assert.deepEqual([Infinity, 500].map(until => convergenceMs(0, until, desired, real, [])), [800, undefined]);
  assert.equal(convergenceMs(0, Infinity, desired, real, [{ at: 1200, kind: 'converged' }]), 1200);
});

test('a removal is suggested after a recovery only if the group is above its minimum', () => {
  const entries = ledger([1, 'created', 'a'], [2, 'faulted', 'a', 'error']);
  const nextOf = least => captionOf([created], entries, ['ACTIVE', 'ACTIVE'], { least }).next;
  assert.deepEqual([0, 2].map(nextOf), ['Remove two', 'Add two']);
});
