import { request } from './access.js';
import { demoPrefix } from './demokeys.js';
import { byId, element, setText } from './dom.js';
import { oncePerPress } from './press.js';
import { newKeyHeader } from './retries.js';

const interval = 1000;
const accounts = ['checking', 'savings'].map(name => demoPrefix + name);

/**
 * Two accounts, and transfers between them: one transaction each, with an idempotency key.
 * So a transfer without an answer is sent again and done once.
 * Shown while its panel is open.
 */
export function startAccounts() {
  const button = (text, act) => element('button', { type: 'button', onclick: oncePerPress(act) }, text);
  byId('accounts').replaceChildren(
    button('Open with 100 each', () => tell('Open.', { success: accounts.map(put => ({ put, value: '100' })) })), ' ',
    button('Move 10 to savings', () => transfer(0, 1)), ' ', button('Move 10 to checking', () => transfer(1, 0)));
  setInterval(() => {
    if (!document.hidden && byId('accounts-details').open) show();
  }, interval);
  show();
}

/** One transaction reads both, so that money under way is never missing. */
async function show() {
  try {
    const { responses } = await send({ success: accounts.map(get => ({ get })) });
    const told = responses.map(({ key, exists, value }) => `${key.slice(demoPrefix.length)} ${exists ? value : 'is not open'}`).join(', ');
    const sum = responses.every(({ exists }) => exists) ? `, together ${responses.reduce((all, { value }) => all + Number(value), 0)}` : '';
    setText(byId('accounts-state'), `${told}${sum}.`);
  } catch (error) {
    setText(byId('accounts-state'), error.name === 'Error' ? error.message : 'The balances are unknown: the node did not answer.');
  }
}

function transfer(from, to) {
  return tell(`10 moved to ${accounts[to].slice(demoPrefix.length)}.`, {
    compare: accounts.map(key => ({ key, exists: true })),
    success: [{ increment: accounts[from], delta: -10 }, { increment: accounts[to], delta: 10 }],
  });
}

async function tell(done, transaction, key = newKeyHeader()) {
  const result = byId('accounts-result');
  for (let attempt = 1; attempt <= 5; attempt++) {
    try {
      const { succeeded } = await send(transaction, key);
      if (!succeeded) return setText(result, 'Nothing moved, because the accounts are not open. Press Open first.');
      setText(result, attempt === 1 ? done : `${done} It was sent ${attempt} times, and done once.`);
      return await show();
    } catch (error) {
      setText(result, error.name === 'Error' ? error.message : 'The node did not answer. Retrying …');
      if (error.isFinal) return;
      await new Promise(wait => setTimeout(wait, interval));
    }
  }
  setText(result, 'The outcome is unknown. ');
  result.append(element('button', { type: 'button', onclick: oncePerPress(() => tell(done, transaction, key)) }, 'Retry safely'));
}

async function send(transaction, key = {}) {
  const answer = await request('/v1/transactions', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...key },
    body: JSON.stringify(transaction),
    signal: AbortSignal.timeout(20_000),
  });
  const body = await answer.json();
  if (answer.ok) return body;
  throw Object.assign(new Error(body.error ?? `The node answered ${answer.status}.`), { isFinal: answer.status !== 503 });
}
