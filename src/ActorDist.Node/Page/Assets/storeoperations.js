import { demoPrefix } from './demokeys.js';
import { newKeyHeader } from './retries.js';

// The operations of "One operation on both stores", on a register and on an object of the quorum store.

/**
 * @typedef {object} Answer
 * @property {'ok' | 'refused' | 'unknown'} outcome
 * @property {string} [text]
 * @property {boolean} [isMissing] The key does not exist.
 * @property {boolean} [hasFailed]
 * @property {(ask: Ask) => Promise<Answer>} [retry]
 */
/** @typedef {(method: string, path: string, body?: string, headers?: Record<string, string>) => Promise<Answer>} Ask */
/** @typedef {(ask: Ask, name: string, value: string, expected: string) => Promise<Answer>} Operation */

const anyReplica = 'sloppy=on&timeout=1s';

/** @param {string} name */
const keyOf = name => encodeURIComponent(demoPrefix + name);

/** @type {Record<string, Record<string, Operation>>} */
export const stores = {
  registers: {
    read: (ask, name) => ask('GET', `registers/${keyOf(name)}`),
    write: (ask, name, value) => ask('PUT', `registers/${keyOf(name)}`, value),
    increment: (ask, name) => incrementRegister(ask, name, newKeyHeader()),
    swap: (ask, name, value, expected) => ask('POST', `registers/${keyOf(name)}/cas`, JSON.stringify({ expected, value })),
  },
  // The quorum store cannot compare or add, so the client reads, decides and writes.
  quorum: { read: readObject, write: writeObject, increment: incrementObject, swap: swapObject },
};

/** @param {string} node @param {string} operation @param {Answer} answer */
export function describeAnswer(node, operation, { outcome, text, isMissing }) {
  if (outcome === 'unknown') return `${node} did not reply. The outcome is unknown`;
  if (outcome === 'refused') return `${node} rejected it: ${text}`;
  if (isMissing) return `${node}: the key does not exist`;
  return `${node}: ${text || (operation === 'read' ? 'the value is empty' : 'done')}`;
}

/** @param {Ask} ask @param {string} name */
function readObject(ask, name) { return ask('GET', `quorum/lww/${keyOf(name)}?r=1&${anyReplica}`); }

/** @param {Ask} ask @param {string} name @param {string} value */
function writeObject(ask, name, value) { return ask('PUT', `quorum/lww/${keyOf(name)}?w=1&${anyReplica}`, value); }

/** @param {Ask} ask @param {string} name @returns {Promise<Answer>} */
async function incrementObject(ask, name) {
  const read = await readObject(ask, name);
  if (read.outcome !== 'ok') return read;
  const old = read.isMissing ? '0' : read.text ?? '';
  if (!/^-?\d+$/.test(old)) return { outcome: 'refused', text: `the value “${old}” is not a whole number. Write a number first` };
  const value = String(BigInt(old) + 1n);
  const written = await writeObject(ask, name, value);
  return written.outcome === 'ok' ? { ...written, text: value } : written;
}

/** @type {Operation} */
async function swapObject(ask, name, value, expected) {
  const read = await readObject(ask, name);
  if (read.outcome !== 'ok') return read;
  if (read.isMissing) return { outcome: 'refused', text: 'the key does not exist' };
  if (read.text !== expected) return { outcome: 'refused', text: `the value is “${read.text}”` };
  return await writeObject(ask, name, value);
}

/**
 * An unknown outcome comes with a retry that has the same key. A retry that fails says nothing about the earlier attempt.
 * @param {Ask} ask @param {string} name @param {Record<string, string>} header @returns {Promise<Answer>}
 */
async function incrementRegister(ask, name, header, isRetry = false) {
  const result = await ask('POST', `registers/${keyOf(name)}/increment`, undefined, header);
  const isUnknown = result.outcome === 'unknown' || (isRetry && result.hasFailed);
  return isUnknown ? { outcome: 'unknown', retry: other => incrementRegister(other, name, header, true) } : result;
}
