// Tests what the lessons of the Data view say, without a browser: node lessons.test.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './served.mjs';

const { narrateLock } = await load('lockcaption.js');
const { adviseOn, sidesOf } = await load('sides.js');
const { StaleReads, versionIn } = await load('stalereads.js');
const { narrateStores } = await load('storescaption.js');
const { narrateText } = await load('textcaption.js');
const { narrateTransfer } = await load('transfercaption.js');

const replicas = ['n1', 'n2', 'n3'];

function sidesWith({ isolated, states = {}, hasFaults = true, own } = {}) {
  const others = isolated ? replicas.filter(name => name !== isolated) : [];
  const links = Object.fromEntries(others.flatMap(name => [[`${name}>${isolated}`, 'cut'], [`${isolated}>${name}`, 'cut']]));
  const frame = { at: 0, states: { n1: 'up', n2: 'up', n3: 'up', ...states }, owners: {}, coordinators: [], links };
  return sidesOf(frame, replicas, hasFaults, own);
}

const whole = sidesWith();
const cut = sidesWith({ isolated: 'n3' });

test('a lesson uses the partition that exists already, and only its own node without a lab', () => {
  const nodesOf = ({ near, far, farWriter }) => [near, far, farWriter];
  assert.deepEqual(nodesOf(whole), ['n1', 'n3', 'n3']);
  assert.deepEqual(nodesOf(sidesWith({ isolated: 'n1' })), ['n2', 'n1', 'n1']);
  assert.deepEqual(nodesOf(sidesWith({ own: 'n3' })), ['n3', 'n2', 'n3']);
});

test('a lesson never suggests a partition that is impossible or would lose the majority', () => {
  const advise = options => {
    const sides = sidesWith(options);
    return adviseOn({ fact: 'Written', next: `Cut off ${sides.far}` }, sides);
  };
  assert.equal(advise({}).next, 'Cut off n3');
  assert.equal(advise({ states: { n2: 'dead' } }).next, 'Repair');
  assert.match(advise({ states: { n1: 'dead', n2: 'dead' } }).fact, /no majority/);
  assert.equal(advise({ states: { n3: 'joining' } }).next, undefined);
  assert.match(advise({ hasFaults: false }).fact, /do not allow injected faults$/);
});

test('a read is stale only if it is older than an acknowledged write, whatever its value', () => {
  const object = (value, writtenAt) => versionIn.quorum({ status: 200, body: { siblings: [{ value, writtenAt }] } });
  const missing = versionIn.quorum({ status: 404 });
  const reads = new StaleReads();
  assert.equal(reads.isStale(object('red', '1799000000000+0')), undefined);

  reads.acknowledge(object('red', '1799000000000+0'));
  reads.acknowledge(object('green', '1799000000000+1'));

  const versions = [missing, object('red', '1799000000000+0'), object('green', '1799000000000+1'), object('red', '1799000000001+0')];
  assert.deepEqual(versions.map(version => reads.isStale(version)), [true, true, false, false]);
  assert.deepEqual(versionIn.register({ status: 200, text: 'red', headers: new Headers({ ETag: '"7"' }) }), { value: 'red', order: 7 });
});

test('two stores with different values are not called hard to tell apart', () => {
  const factOf = value => narrateStores(
    { kind: 'read', node: 'n3', cutOff: [], register: { outcome: 'done', value: 'red' }, quorum: { outcome: 'done', value } }, whole).fact;
  assert.match(factOf('red'), /hard to tell apart$/);
  assert.match(factOf('green'), /only one of them$/);
});

test('a lease that ran out without a stall is explained', () => {
  const bob = { name: 'Bob', belief: 'idle' };
  assert.match(narrateLock({ ada: { name: 'Ada', belief: 'idle', token: 1 }, bob }).fact, /^Ada’s lease has run out/);
});

test('the two stores are contrasted only if their answers differed', () => {
  const stale = { outcome: 'done', value: 'red', isStale: true };
  const refused = { outcome: 'failed', reason: 'no majority of the replicas answered' };
  const read = (register, quorum) => narrateStores({ kind: 'read', node: 'n3', cutOff: ['n3'], register, quorum }, cut);

  assert.match(read(refused, stale).fact, /register refused to answer and the quorum store answered “red”, which is stale\. Without/);
  assert.equal(read(refused, refused).fact, 'Through n3, both stores refused to answer: no majority of the replicas answered');
  assert.deepEqual(read(undefined, stale).next, undefined);
});

test('an unconfirmed write is not called refused', () => {
  const write = { kind: 'write', node: 'n3', value: 'red', cutOff: ['n3'], register: { outcome: 'unknown' }, quorum: { outcome: 'done' } };
  assert.match(narrateStores(write, cut).fact, /the register could not confirm “red” and the quorum store accepted “red”/);
});

test('a former holder is said to be fenced only if the file rejected it', () => {
  const ada = { name: 'Ada', belief: 'holding', token: 1 };
  const bob = { name: 'Bob', belief: 'holding', token: 2 };
  const factOf = outcome => narrateLock({ ada, bob, holder: 'Bob', write: { name: 'Ada', token: 1, outcome, wasHolder: false } }).fact;

  assert.match(factOf('fenced'), /^Ada wrote with token 1, but the file has seen a higher one and rejected/);
  assert.match(factOf('accepted'), /^Ada no longer holds the lock, but the file accepted token 1/);
  assert.equal(narrateLock({ ada: { ...ada, isStalled: true }, bob }).next, 'Bob writes');
});

test('a transfer without a definite answer leads to the heal, and then to a retry with the same key', () => {
  const balances = { checking: 90, savings: 110 };
  const unknown = { node: 'n3', result: 'unknown', reason: 'no majority of the replicas answered', isRetry: false, wasCut: true };

  assert.deepEqual([cut, whole].map(sides => narrateTransfer(balances, unknown, sides).next), ['Heal', 'Retry']);
  assert.match(narrateTransfer(balances, unknown, cut).fact, /^n3 could not confirm .* never changes only one account$/);
  assert.equal(narrateTransfer(null, undefined, whole).next, 'Open the accounts');
  assert.equal(narrateTransfer(undefined, undefined, whole).next, undefined);
});

test('text is said to have merged only after the copies have differed and agree again', () => {
  assert.equal(narrateText(['a', 'a', 'b'], true, cut).next, 'Heal');
  assert.doesNotMatch(narrateText(['a', 'a', 'b'], true, whole).fact, /merged/);
  assert.doesNotMatch(narrateText(['a', 'a', 'a'], false, whole).fact, /merged/);
  assert.match(narrateText(['ab', 'ab', 'ab'], true, whole).fact, /have merged/);
});
