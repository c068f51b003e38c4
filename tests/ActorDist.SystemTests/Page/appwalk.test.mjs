// Checks an application's caption, banner and drawing after seeded random presses and faults in a model: node appwalk.test.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AppWorld } from './appworld.mjs';
import { load } from './served.mjs';

const { narrateApplication } = await load('appcaption.js');
const { inRegion, regionsOf, withoutGoneShards } = await load('appregions.js');
const { healthAt } = await load('banner.js');
const { Run } = await load('run.js');

const seeds = Number(process.env.ACTORDIST_STORY_SEEDS ?? 30);
const ticks = 200;
const presses = [
  'Kill', 'Pause', 'Partition', 'Heal', 'Repair', 'Start traffic', 'Start traffic', 'Stop traffic', 'Break a build', 'Rebuild', 'Rebuild',
  'Bug', 'Wrong answers', 'Loss',
];

const hasLasting = (world, check, node = '') => world.lasting.some(({ problem }) => problem.check === check && problem.node === node);

/** Each statement that a caption can make, and its check against the model. */
const claims = [
  [/((?:n\d, )*n\d) (?:is|are) (dead|paused|starting|unreachable|down)/g, (world, nodes, state) =>
    nodes.split(', ').every(node => world.states[node] === state)],
  [/(n\d) is cut off from the majority/g, (world, node) => Object.keys(world.links).some(link => link.startsWith(`${node}>`))],
  [/(n\d) crashed with IOException/g, (world, node) => hasLasting(world, 'crash', node) && world.states[node] === 'dead'],
  [/(\d+) shards? waits? for a new owner/g, (world, count) =>
    Object.entries(world.owners).filter(([shard, node]) => world.states[node] === 'dead' && !world.gone.has(shard)).length === +count],
  [/No request has succeeded for (\d+) s/g, (world, count) =>
    world.isSending && world.seconds.slice(-count).every(({ acknowledged }) => acknowledged === 0)],
  [/take turns to answer/g, world => world.isSending && world.isWhole && world.seconds.at(-1).acknowledged > 0],
  [/write was lost/g, world => hasLasting(world, 'lost')],
];

/** What each piece of advice requires. */
const advice = {
  Kill: world => world.isWhole && world.living.length >= 3 && world.lasting.length === 0 && world.seconds.at(-1).acknowledged > 0,
  Heal: world => world.nodesIn('dead', 'down', 'paused').length === 0 && Object.keys(world.links).length > 0,
  Repair: world => world.nodesIn('dead', 'down', 'paused').length > 0,
  'Start traffic': world => world.isWhole && !world.isSending,
};

function pageOf(run, time = Infinity) {
  const moment = run.at(time);
  const { look, heading } = healthAt(run, moment, time);
  const drawn = regionsOf(moment).flatMap(region => inRegion(moment, region).shards.map(({ id, node, look }) => ({ id, node, look })));
  return { ...narrateApplication(run, withoutGoneShards(moment), time), look, heading, drawn };
}

function check(world, { fact, next, look, drawn }, used) {
  for (const [pattern, isTrue] of claims) {
    for (const [claim, ...parts] of fact.matchAll(pattern)) {
      assert.ok(isTrue(world, ...parts), `false: ${claim}`);
      used.add(pattern);
    }
  }
  for (const node of world.nodesIn('dead', 'paused')) assert.match(fact, new RegExp(node), 'a missing node is not named');
  assert.equal(fact.includes('write was lost'), hasLasting(world, 'lost'));
  if (next) assert.ok(advice[next](world), `bad advice: ${next}`);
  used.add(next);

  const isFailing = world.isSending && world.seconds.at(-1).acknowledged === 0;
  if (isFailing || world.lasting.length > 0) assert.equal(look, 'bad');
  if (look === 'good') assert.ok(world.isWhole);
  used.add(look);

  const placed = drawn.filter(shard => shard.look !== 'orphan').map(({ id, node }) => `${id} ${node}`);
  const running = Object.entries(world.owners).filter(([shard, node]) => world.states[node] === 'up' && !world.gone.has(shard));
  assert.deepEqual(placed.sort(), running.map(pair => pair.join(' ')).sort());
}

function walk(seed, afterTick) {
  const world = new AppWorld(seed, 1 + seed % 5);
  const run = new Run();
  for (let tick = 0; tick < ticks; tick++) {
    if (world.random(4) === 0) world.press(world.random(2) === 0 ? pageOf(run).next : world.pick(presses));
    run.take(world.tick());
    afterTick(world, run);
  }
  return { world, run };
}

test('the caption, the advice, the banner and the shards are true after every step', () => {
  const used = new Set();
  for (let seed = 1; seed <= seeds; seed++) {
    walk(seed, (world, run) => {
      const page = pageOf(run);
      assert.doesNotThrow(() => check(world, page, used), `seed ${seed}: ${page.fact}; ${page.next}; ${page.heading}`);
    });
  }
  for (const each of [...claims.map(([pattern]) => pattern), ...Object.keys(advice), 'good', 'unknown', 'bad']) {
    assert.ok(used.has(each), `no walk reached ${each}`);
  }
});

test('a tab that is opened later shows the same, and its rewind shows the pages of that time', () => {
  for (let seed = 1; seed <= seeds; seed++) {
    const seen = [];
    const { world, run } = walk(seed, (now, live) => { if (now.isSending) seen.push([now.now, pageOf(live)]); });
    const later = new Run();
    later.take(world.history());
    assert.deepEqual(pageOf(later), pageOf(run), `seed ${seed}`);
    // The end of the traffic has no time of its own, so it is shown from the last second on.
    for (const [time, page] of seen.slice(0, -1)) assert.deepEqual(pageOf(later, time), page, `seed ${seed} at ${time}`);
  }
});

test('a user who follows the advice gets a whole cluster back, unless a node crashes', () => {
  for (let seed = 1; seed <= seeds; seed++) {
    const { world, run } = walk(seed, () => {});
    for (let tick = 0; tick < 100; tick++) {
      const { next } = pageOf(run);
      if (next !== 'Kill') world.press(next);
      run.take(world.tick());
    }
    const isWhole = world.nodesIn('up').length === Object.keys(world.states).length;
    assert.ok(isWhole || pageOf(run).fact.includes('crashed'), `seed ${seed}: ${pageOf(run).fact}`);
  }
});
