// Tests how the Data view marks a stale read, without a browser: node stalereads.test.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './served.mjs';

const { StaleReads } = await load('stalereads.js');

test('a read is stale only if an acknowledged write has replaced what it returns', () => {
  const reads = new StaleReads();
  const read = answer => reads.take('a', 'read', '', { outcome: 'ok', ...answer });
  assert.equal(read({ isMissing: true }), false);

  reads.take('a', 'write', 'old', { outcome: 'ok' });
  reads.take('a', 'write', 'unanswered', { outcome: 'unknown' });
  assert.deepEqual([read({ isMissing: true }), read({ text: 'old' }), read({ text: 'unanswered' })], [true, false, false]);

  reads.take('a', 'increment', '', { outcome: 'ok', text: '8' });
  assert.deepEqual([read({ text: 'old' }), read({ text: '8' })], [true, false]);
});
