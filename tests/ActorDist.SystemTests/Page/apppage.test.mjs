// Tests single parts of an application's page without a browser: node apppage.test.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './served.mjs';

const { answerLinesAt } = await load('answers.js');
const { defaultsOf, queryOf } = await load('trafficfields.js');
const { flowAt } = await load('flow.js');
const { groupProblems } = await load('problems.js');
const { savedTrouble } = await load('redaction.js');
const { stepsOfTroubles, troublesAt } = await load('troubles.js');

const since = '2030-01-01T00:00:00Z';
const problemOf = (check, node, message, more = {}) => ({ check, node, actor: '/user/job', since, message, exception: null, ...more });
const troubleOf = (problem, more = {}) => ({ at: 1000, endedAt: null, problem, firstMessage: problem.message, story: [], ...more });

test('the symptoms of one bug count once, and different faults of one actor are both shown', () => {
  const exception = 'IOException: offline';
  const groups = groupProblems([
    problemOf('failures', 'n1', 'It recurs.', { actor: '/user/*', exception }),
    problemOf('mailbox', 'n1', 'It has 900 messages.'),
    problemOf('stuck', 'n1', 'The actor blocks its thread. Waiting messages: 3.'),
    problemOf('stuck', 'n2', 'The actor awaits a task. Waiting messages: 3.'),
    problemOf('stuck', 'n3', 'The actor blocks its thread. Waiting messages: 41.'),
    problemOf('restarts', 'n1', 'It keeps failing.', { exception }),
    problemOf('router', 'n1', 'It has no routees.', { actor: '/user/pool' }),
  ]);
  const names = groups.map(group => group.map(alike => `${alike[0].check} ${alike.map(({ node }) => node)}`));
  assert.deepEqual(names, [['router n1'], ['restarts n1', 'stuck n1,n3', 'stuck n2', 'mailbox n1', 'failures n1']]);
});

test('a rewind shows a problem only while it lasted, and without later counts', () => {
  const trouble = troubleOf(problemOf('restarts', 'n1', '90 times so far.'), { endedAt: 5000, firstMessage: '3 times so far.' });
  const run = { troubles: [trouble], now: 9000 };
  const messagesAt = time => troublesAt(run, time).map(({ problem }) => problem.message);
  assert.deepEqual([999, 1000, 5000, Infinity].map(messagesAt), [[], ['3 times so far.'], [], []]);
  assert.deepEqual(stepsOfTroubles([trouble]).map(({ at, kind }) => `${at} ${kind}`), ['1000 problem', '5000 cleared']);
});

test("the timeline gets a violation with its story's calls, but not its faults a second time", () => {
  const story = [['n2', 'n2 acknowledged it'], ['fault', 'n2 was killed'], ['n1', 'n1 lacks it']]
    .map(([who, text], i) => ({ at: new Date(i).toISOString(), who, text }));
  const steps = stepsOfTroubles([troubleOf(problemOf('lost', '', 'A write is lost.'), { story })]);
  const lines = steps.map(({ at, kind, text }) => `${at} ${kind}: ${text}`);
  assert.deepEqual(lines, ['0 evidence: n2 acknowledged it', '2 evidence: n1 lacks it', '1000 lost: A write is lost.']);
});

test("a saved run has an exception's text only on request, and never that of a crash", () => {
  const exception = 'Npgsql.NpgsqlException (0x80004005): Password=secret';
  const saved = (check, keeps) => savedTrouble(troubleOf(problemOf(check, 'n1', '', { exception })), keeps).problem.exception;
  assert.deepEqual([saved('restarts', false), saved('crash', true)], ['NpgsqlException', 'NpgsqlException']);
  assert.equal(saved('restarts', true), exception);
});

test('a saved run leaves out the log entry that a recurring failure quotes', () => {
  const message = 'A failure has recurred 9 times. Shop logs: secret. Last exception: IOException: secret.';
  const { firstMessage, problem } = savedTrouble(troubleOf(problemOf('failures', 'n1', message)), false);
  assert.deepEqual([firstMessage, problem.message], Array(2).fill('A failure has recurred 9 times.'));
});

test('requests that are retried without end do not look like healthy traffic', () => {
  const stateOf = samples => {
    const seconds = samples.map(([acknowledged, waiting], i) => ({ at: 1000 * i, acknowledged, waiting, failed: 0, wrong: 0 }));
    return flowAt({ seconds, traffic: { state: 'running' }, now: seconds.at(-1).at }, Infinity).state;
  };
  assert.equal(stateOf([[10, 0], [10, 1]]), 'good');
  assert.equal(stateOf([[10, 0], [6, 4], [6, 8], [6, 12]]), 'waiting');
  assert.equal(stateOf([[10, 0], [0, 10], [0, 20], [0, 30]]), 'failing');
});

test('new traffic is not judged by the seconds of the run before it', () => {
  const traffic = { state: 'running', startedAt: new Date(1500).toISOString() };
  assert.equal(flowAt({ seconds: [{ at: 1000, acknowledged: 10, waiting: 0 }], traffic, now: 2000 }, Infinity).state, 'starting');
});

test('an old failure gets its time and leaves the last answer in place, and a dead node has no watched value', () => {
  const answer = (node, status) => ({ node, route: 'GET /a', status, text: '7' });
  const answers = { lastSuccess: answer('n1', 200), lastFailure: answer('n2', 504), watched: [answer('n1', 200), answer('n2', 200)] };
  const seconds = [{ at: 0, failed: 1 }, { at: 60_000, acknowledged: 1 }];
  const titlesAt = now => answerLinesAt({ seconds, traffic: { answers }, now }, { n1: 'up', n2: 'dead' }, Infinity)
    .map(({ title }) => title.replace(/\d\d:\d\d:\d\d/, 'TIME'));
  assert.deepEqual(titlesAt(60_000), ['Last answer', 'Last failure at TIME', 'GET /a on n1']);
  assert.equal(titlesAt(90_000).at(-1), 'GET /a on n1 at TIME');
});

test('the form sends only the calls that differ from the file', () => {
  const check = { write: 'PUT /a/{key} {context}', read: 'GET /a/{key}', model: 'Siblings', retry: false };
  const query = (app, edits) => decodeURIComponent(queryOf({ ...defaultsOf(app), ...edits }, defaultsOf(app))).replaceAll('+', ' ');
  assert.equal(query({ check, routes: [] }, {}), 'rate=10&model=siblings');
  assert.equal(query({ check, routes: [] }, { read: 'GET /b', retry: true }), 'rate=10&model=siblings&read=GET /b&retry=true');
  const plain = { check: null, routes: ['PUT /a', 'GET /a'] };
  assert.equal(query(plain, {}), 'rate=10');
  assert.equal(query(plain, { routes: ['PUT /b', 'GET /a'], expect: 'x' }), 'rate=10&route=PUT /b&route=GET /a&expect=x');
});
