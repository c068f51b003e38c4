// Tests without a browser that the pages claim no more than they know: node truth.test.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './served.mjs';

const { Doctor, healthHeadline } = await load('doctor.js');
const { chooseEpisode, drawPhiCurves } = await load('phicurve.js');
const { oncePerPress } = await load('press.js');
const { describeProblems } = await load('problems.js');
const { countRunning, describeReplicas } = await load('replicacount.js');
const { drawAgreement } = await load('keycards.js');
const { latestJoin } = await load('membership.js');
const { userActionsOf } = await load('useractions.js');

test('replicas that have not reported are not counted as down', () => {
  const replicas = ['n1', 'n2', 'n3'];
  assert.deepEqual(describeReplicas(replicas, {}), { text: 'The state of the replicas is unknown', lacksMajority: false });
  assert.deepEqual(describeReplicas(replicas, { n1: 'up' }), { text: '1 of 3 replicas up, 2 unknown', lacksMajority: false });
  assert.equal(describeReplicas(replicas, { n1: 'up', n2: 'dead', n3: 'gone' }).text, '1 of 3 replicas up: no majority');
  assert.deepEqual([countRunning(replicas, {}), countRunning(replicas, { n1: 'dead', n2: 'paused' })], [3, 1]);
});

test('an application has no problems only if every member has answered', () => {
  const members = [{ node: 'a', isReachable: true }, { node: 'b', isReachable: true }];
  const headingOf = (overview, silent = []) => describeProblems(overview, silent).heading;
  assert.equal(headingOf({ members }), 'No problems found');
  assert.equal(headingOf({ members }, ['b']), 'Health is unknown: no answer from b');
  assert.equal(headingOf({ members: [members[0], { node: 'b', isReachable: false }] }), 'Health is unknown: no answer from b');
  assert.equal(headingOf({ members: [] }), 'Health is unknown: this node is not in a cluster');
  assert.equal(headingOf({ members, problems: [{ check: 'restarts', actor: '/user/job' }] }, ['b']), '1 problem');
});

const summary = { node: 'n1', status: 'ok', message: '3 of 3 replicas are available. Available: registers.', causes: [], commands: [] };
const noCloud = { check: 'cloud', status: 'warning', message: 'No cloud is configured.' };

test('the health line is green only after the doctor has found nothing', () => {
  const findings = [null, [], [noCloud], [noCloud, { ...noCloud, status: 'critical' }]];
  assert.deepEqual(findings.map(each => healthHeadline(summary, each).look), ['unknown', 'good', 'warn', 'bad']);
  assert.equal(healthHeadline(summary, [noCloud]).text, '3 of 3 replicas are available. No cloud is configured.');
  assert.equal(healthHeadline({ ...summary, status: 'critical' }, []).look, 'bad');
});

test("the doctor's findings are dropped if the summary changes and the doctor does not answer", async () => {
  const answers = [{ checks: [noCloud, { check: 'ready', status: 'ok' }] }, { error: 'overloaded' }];
  const doctor = new Doctor(async () => ({ json: async () => answers.shift() }));
  await doctor.follow(summary);
  assert.deepEqual(doctor.findings, [noCloud]);
  await doctor.follow({ ...summary, causes: ['Unreachable: n2.'] });
  assert.equal(doctor.findings, null);
});

test('copies on nodes that are no longer members are not said to merge', () => {
  const copyOf = text => ({ isStale: false, value: { values: [{ text, hash: text }], clock: [] } });
  const copies = new Map([['n4', copyOf('{bread}')], ['n5', copyOf('{}')]]);
  const detailOf = state => drawAgreement(copies, 'aw-set', ['n4', 'n5'], { n4: state, n5: state }).children[1];
  assert.match(detailOf('up'), /^They merge by themselves/);
  assert.match(detailOf('awaiting-majority'), /^n4, n5 are no longer members, so they merge nothing/);
});

test('the rewind to a join goes to the first view of the latest one', () => {
  const changes = [[0, 'n2', 'n4'], [500, 'n3', 'n5'], [60_000, 'n3', 'n4'], [60_400, 'n1', 'n4'], [61_000, 'n1', undefined]]
    .map(([at, node, joining]) => ({ at, node, joining }));
  assert.equal(latestJoin(changes).at, 60_000);
  assert.equal(latestJoin([]), undefined);
});

test('each write and fault of a user is listed once, and no internal register is', () => {
  const write = (at, subject, version) => ({ at, kind: 'register-chosen', node: 'n1', subject, detail: `version ${version}` });
  const heal = (at, node) => ({ at, kind: 'injected-fault', node, subject: 'heal' });
  const events = [
    write(1, 'autoscale-group/default/0b6e', 1), write(2, 'register/a', 0), write(3, 'register/a', 1), write(4, 'register/a', 1),
    heal(5, 'n1'), heal(6, 'n2'), heal(9000, 'n1'),
  ];
  assert.deepEqual(userActionsOf(events).map(({ at }) => at), [3, 5, 9000]);
});

test('an ended session is one action, and opening an editor is none', () => {
  const released = (at, detail) => ({ at, kind: 'recipe-released', node: 'n1', subject: 'lock/a', detail });
  const changed = (at, detail) => ({ at, kind: 'crdt-changed', node: 'n1', subject: 'text/a', detail });
  const events = [
    released(1, 'session 7 has ended'), released(9000, 'session 7 has ended'), released(9001, 'session 8 has ended'),
    changed(9002, 'create, majority'), changed(9003, 'edit, local'),
  ];
  assert.deepEqual(userActionsOf(events).map(({ at }) => at), [1, 9001, 9003]);
});

test('a crash that several nodes have proved is one action', () => {
  const events = ['n1', 'n2'].map((node, at) => ({ at, kind: 'crash-decided', node, subject: 'n3' }));
  assert.equal(userActionsOf(events).length, 1);
});

test('a button acts once for a double click, a press while it is busy, or an incomplete form', async () => {
  let isValid = true;
  const button = { type: 'submit', form: { reportValidity: () => isValid } };
  let presses = 0;
  const onclick = oncePerPress(async () => presses++);
  const click = detail => onclick({ detail, currentTarget: button, preventDefault() {} });
  await Promise.all([click(1), click(0)]);
  await click(2);
  isValid = false;
  await click(1);
  assert.equal(presses, 1);
  isValid = true;
  await click(1);
  assert.equal(presses, 2);
});

const rise = [{ silentMs: 0, phi: 0 }, { silentMs: 3500, phi: 1 }, { silentMs: 4000, phi: 8 }];
const flat = [{ silentMs: 0, phi: 0 }, { silentMs: 2100, phi: 0 }];
const seen = (node, observers, since, until, curve) => observers.map(observer => ({ node, observer, since, until, curve, threshold: 8 }));
const pause = seen('n2', ['n1', 'n3'], 10_000, 30_000, rise);

test('the chart shows the paused node, even if a selected node was late', () => {
  const late = seen('n3', ['n1', 'n4'], 27_000, 30_000, flat);
  assert.equal(chooseEpisode([...pause, ...late], 30_000, 'n3').node, 'n2');
  assert.equal(chooseEpisode([...pause, ...late], 60_000, 'n3').node, 'n2');
  assert.equal(chooseEpisode(late, 60_000, 'n3'), undefined);
});

test('the silences that a waking node notices do not replace its own', () => {
  const woken = ['n1', 'n3'].flatMap(node => seen(node, ['n2'], 10_100, 30_100, rise));
  for (const time of [30_200, 60_000]) assert.equal(chooseEpisode([...pause, ...woken], time, 'n1').node, 'n2');
});

test('the selection chooses between the sides of a partition, and a rewind shows the silence of its time', () => {
  const silences = [...pause, ...seen('n4', ['n1', 'n3'], 40_000, 50_000, rise), ...seen('n1', ['n4', 'n5'], 40_100, 50_000, rise)];
  assert.deepEqual(['n1', 'n4'].map(selected => chooseEpisode(silences, 50_000, selected).node), ['n1', 'n4']);
  assert.deepEqual(chooseEpisode(silences, 13_600, 'n4').silences[0].curve, rise.slice(0, 2));
  assert.equal(chooseEpisode(silences, 9000, 'n4'), undefined);
});

test('a silence that is first seen long after its start is drawn from zero to the threshold', () => {
  const svg = drawPhiCurves(pause, 30_000, '').children[1];
  const lines = svg.children.filter(child => child.tag === 'polyline').map(line => line.attributes.points);
  assert.deepEqual(lines, Array(2).fill('30,104 422,93 478,18 590,18'));
});
