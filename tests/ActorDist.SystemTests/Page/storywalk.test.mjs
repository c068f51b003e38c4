// Checks the caption and the buttons after seeded random presses and faults in a model of the cluster: node storywalk.test.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load } from './served.mjs';
import { World } from './storyworld.mjs';

const { narrate } = await load('narration.js');
const { Run } = await load('run.js');
const { buttonsOf, seenOf } = await load('storybuttons.js');

const seeds = Number(process.env.ACTORDIST_STORY_SEEDS ?? 56);
const ticks = 150;
/** The numbers of nodes and of replicas. */
const shapes = [[1, 1], [2, 1], [3, 3], [4, 3], [4, 4], [5, 5], [5, 3]];

/** Each statement that a caption can make, and its check against the model. */
const claims = [
  [/(n\d) (?:now )?owns (remove-\d+)/g, (world, node, id) => world.owners[world.shardOf(id)] === node && world.states[node] !== 'dead'],
  [/(remove-\d+) has no owner yet/g, (world, id) => world.states[world.owners[world.shardOf(id)]] === 'dead'],
  [/(n\d) expected a long wait and bypassed the owner (n\d)/g, (world, node, owner) => isLatest(world, node, true) && node !== owner],
  [/(n\d) (?:executed|recognized|completed|owns remove-\d+ and executed)/g, (world, node) => isLatest(world, node, false)],
  [/((?:n\d, )*n\d) (?:is|are) (dead|paused|starting|joining|unreachable)/g, (world, nodes, state) =>
    nodes.split(', ').every(node => world.states[node] === state)],
  [/((?:n\d, )*n\d) (?:is|are) cut off from the majority/g, (world, nodes) =>
    nodes.split(', ').every(node => !world.majority.includes(node))],
  [/((?:n\d, )*n\d) (?:is|are) still running outside/g, (world, nodes) =>
    nodes.split(', ').every(node => world.states[node].startsWith('awaiting'))],
  [/(\d+) shards? waits? for a new owner/g, (world, count) =>
    Object.values(world.owners).filter(owner => world.states[owner] === 'dead').length === Number(count)],
  [/no majority/g, world => world.majority.length === 0],
  [/deleted (\d+) servers?(?: in all)?(?:, for (\d+) different IDs|(?![s,]| in all))/g, (world, count, ids = 1) =>
    isLedgerOf(world, Number(count), Number(ids))],
  [/deleted (\d+) servers, where the customer asked for/g, (world, count) => isOneCustomer(world, Number(count))],
];

function isLatest({ attempts }, node, bypassedOwner) {
  return attempts.at(-1).ranOn === node && attempts.at(-1).bypassedOwner === bypassedOwner;
}

/** The counted deletions include all of the request's own, and belong to no more IDs than the caption says. */
function isLedgerOf({ ledger, attempts }, count, ids) {
  const { id } = attempts.at(-1);
  const causes = new Set([id, ...ledger.slice(-count).map(({ cause }) => cause)]);
  return count <= ledger.length && causes.size <= ids && ledger.slice(0, -count).every(({ cause }) => cause !== id);
}

/** Only a retry with a new ID can remove more than the customer asked for. */
function isOneCustomer({ ledger, attempts }, count) {
  const { original } = attempts.at(-1);
  const customerOf = id => attempts.find(attempt => attempt.id === id).original ?? id;
  return count <= ledger.length && ledger.slice(-count).every(({ cause }) => customerOf(cause) === original);
}

function randomOf(seed) {
  let state = seed * 7919;
  return below => {
    state = state * 48271 % 2147483647;
    return state % below;
  };
}

function open(history) {
  const run = Object.assign(new Run(), { isLab: true });
  run.take(history);
  return run;
}

function screenOf(run, time = Infinity) {
  const { fact, next } = narrate(run, run.at(time), time);
  return { fact, next, buttons: buttonsOf(run) };
}

function injectFault(world) {
  const node = world.pick(world.names);
  const other = world.pick(world.names);
  world.pick([
    () => world.kill(node),
    () => world.pause(node),
    () => world.breakLinks([node, other], world.names, 'cut'),
    () => world.breakLinks([node], [other], 'cut'),
    () => world.breakLinks([node], world.names, 'slow delay 700ms'),
    () => world.submit(),
    () => world.submit(),
  ])();
}

/** Calls `check` after every tick. `advice` is the button that the user has just pressed because the caption suggested it. */
function walk(check) {
  for (let seed = 1; seed <= seeds; seed++) {
    const random = randomOf(seed);
    const world = new World(random, ...shapes[seed % shapes.length]);
    const tab = open(world.history());
    const log = [];
    for (let tick = 0; tick < ticks; tick++) {
      const before = screenOf(tab);
      const hadMajority = world.majority.length > 0;
      const enabled = before.buttons.filter(button => button.isEnabled);
      const choice = random(24);
      const advice = choice < 8 ? before.next : undefined;
      if (advice) world.push(advice);
      else if (choice === 8 && enabled.length > 0) world.push(world.pick(enabled).label);
      else if (choice > 21) injectFault(world);
      world.tick();
      tab.take(world.history(tab.history.last.at, tab.groups.at(-1).at));
      const screen = screenOf(tab);
      log.push(`${advice ? `[${advice}] ` : ''}${screen.fact}`);
      check({ world, tab, screen, advice, hadMajority, seed, trail: `Seed ${seed}:\n${[...new Set(log)].slice(-6).join('\n')}` });
    }
  }
}

test('every caption is true by the ledger and the coordinator, and every kind of statement occurs', () => {
  const unseen = new Set(claims.map(([pattern]) => pattern));
  walk(({ world, screen: { fact }, trail }) => {
    assert.doesNotMatch(fact, /undefined|null|NaN/, trail);
    for (const [pattern, isTrue] of claims) {
      for (const [statement, ...parts] of fact.matchAll(pattern)) {
        unseen.delete(pattern);
        assert.ok(isTrue(world, ...parts), `"${statement}" is false. ${trail}`);
      }
    }
    if (world.majority.length === 0) assert.match(fact, /no majority/, trail);
  });
  assert.deepEqual([...unseen], []);
});

test('following the advice never loses the majority, and the advice leads through the whole story', () => {
  const followed = new Set();
  walk(({ world, advice, hadMajority, trail }) => {
    if (!advice) return;
    followed.add(advice);
    if (hadMajority || advice === 'Repair') assert.ok(world.majority.length > 0, trail);
  });
  assert.deepEqual([...followed].sort(), ['Heal', 'Kill its owner', 'Remove two', 'Repair', 'Retry', 'Retry with a new ID']);
});

test('the suggested button is enabled, and none is while a press runs', () => {
  walk(({ world, screen: { next, buttons }, trail }) => {
    assert.notEqual(buttons.find(({ label }) => label === next)?.isEnabled, false, trail);
    if (!world.press || world.press.endedAt) return;
    assert.deepEqual(buttons.filter(({ isEnabled }) => isEnabled), [], trail);
    assert.equal(next, undefined, trail);
  });
});

test('Kill its owner aims at the living owner of the latest request', () => {
  walk(({ world, tab, screen: { buttons }, trail }) => {
    if (!buttons.find(({ name }) => name === 'kill').isEnabled) return;
    const owner = world.owners[world.attempts.at(-1).shard];
    assert.equal(seenOf(tab).owner, owner, trail);
    assert.notEqual(world.states[owner], 'dead', trail);
  });
});

test('a reloaded tab shows the same, and a saved run replays the same captions', () => {
  const shown = new Map();
  walk(({ world, screen, seed, trail }) => {
    shown.set(seed, [...shown.get(seed) ?? [], { at: world.now, fact: screen.fact }]);
    if (shown.get(seed).length % 50 !== 0) return;
    const reloaded = open(JSON.parse(JSON.stringify(world.history())));
    assert.deepEqual(screenOf(reloaded), screen, trail);
    for (const { at, fact } of shown.get(seed).slice(-50)) assert.equal(screenOf(reloaded, at).fact, fact, trail);
  });
});
