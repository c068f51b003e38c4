import { request } from './access.js';
import { demoPrefix } from './demokeys.js';
import { byId, element, setText } from './dom.js';
import { oncePerPress } from './press.js';

// A lock, two who want it, and a value that only the newest holder may write.

const lease = 5000;
const renewal = 1500;
const name = `${demoPrefix}stage`;

const people = ['Ada', 'Bob'].map(makePerson);

/** Draws the lock's panel: whoever stands still is not renewed, and does not know that it has lost the lock. */
export function startLock() {
  byId('lock').replaceChildren(...people.map(person => person.drawn));
  setInterval(async () => {
    if (document.hidden) return;
    for (const person of people) if (person.session && !person.stands.checked) await renew(person);
    if (people.some(person => person.session)) await show();
  }, renewal);
}

function makePerson(called) {
  const person = { called, session: '', token: 0, said: element('p', { role: 'status' }), stands: element('input', { type: 'checkbox' }) };
  const button = (text, act) => element('button', { type: 'button', onclick: oncePerPress(() => act(person)) }, text);
  person.drawn = element('fieldset', {}, element('legend', {}, called),
    button('Take the lock', take), ' ', button('Write', write), ' ', button('Release', release), ' ',
    element('label', {}, person.stands, ' stalled'), person.said);
  return person;
}

async function take(person) {
  if (!person.session) {
    const opened = await ask('sessions', { leaseMs: lease, owner: person.called });
    if (!opened.session) return say(person, opened);
    person.session = opened.session;
  }
  const taken = await ask(`lock/${name}/acquire`, { session: person.session });
  if (taken.token) person.token = taken.token;
  say(person, taken, taken.token ? `holds it, token ${taken.token}` : 'waits for it');
  await show();
}

async function write(person) {
  if (!person.token) return setText(person.said, 'has no token yet. Take the lock first');
  const written = await ask(`fenced/${name}/put`, { session: person.session, token: person.token, value: person.called });
  say(person, written, `wrote with token ${person.token}`);
  await show();
}

async function release(person) {
  if (!person.token || !person.session) return setText(person.said, 'does not hold the lock');
  const released = await ask(`lock/${name}/release`, { session: person.session, token: person.token });
  say(person, released, 'released it');
  await show();
}

async function renew(person) {
  const { lost } = await ask('sessions/renew', { sessions: [person.session] });
  if (!lost?.includes(person.session)) return;
  person.session = '';
  setText(person.said, `has lost the lock: the session ended. The token is still ${person.token}`);
}

async function show() {
  const [{ state: lock, error }, { state: value, isUnanswered }] = await Promise.all([ask(`lock/${name}`), ask(`fenced/${name}`)]);
  if (!lock) return setText(byId('lock-state'), `The lock: ${error ?? 'not used yet'}.`);
  const who = session => people.find(person => person.session === session)?.called ?? 'another client';
  for (const { session, token } of lock.holders) {
    // Whoever stands still hears nothing.
    const person = people.find(each => each.session === session && !each.stands.checked && each.token !== token);
    if (!person) continue;
    person.token = token;
    setText(person.said, `holds it, token ${token}`);
  }
  const holders = lock.holders.map(({ session, token }) => `${who(session)} holds the lock with token ${token}`);
  const waiters = lock.waiters.map(({ session }) => `${who(session)} waits`);
  const written = value?.value === undefined ? 'Nothing has been written' : `'${value.value}' was written with token ${value.token}`;
  const users = [...holders, ...waiters].join(', ') || 'Nobody holds the lock';
  setText(byId('lock-state'), `${users}. ${isUnanswered ? 'The value is unknown' : written}.`);
}

function say(person, { outcome, error }, done) {
  setText(person.said, ['ok', 'waiting', 'already-held'].includes(outcome) ? done : error ?? 'no answer');
}

async function ask(path, body) {
  try {
    const reply = await request(`/v1/recipes/${path}`, {
      method: body ? 'POST' : 'GET',
      headers: body ? { 'Content-Type': 'application/json' } : {},
      body: body ? JSON.stringify(body) : undefined,
    });
    return { ...await reply.json(), isUnanswered: reply.status >= 500 };
  } catch {
    return { error: 'no reply, so the outcome is unknown', isUnanswered: true };
  }
}
