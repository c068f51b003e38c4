import { isSigningOut } from './access.js';

// Keeps the Key layer's lines of the timeline across a reload. Only the page knows them, because events never hold users' values.

/** @typedef {import('./steps.js').Step} Step */

/** @param {unknown} scene identifies the cluster */
const storageKey = scene => `actordist-writes-${scene ?? 'node'}`;

/** @param {unknown} scene @param {Step[]} writes */
export function storeWrites(scene, writes) {
  if (writes.length > 0 && !isSigningOut) sessionStorage.setItem(storageKey(scene), JSON.stringify(writes));
}

/** A write that was pending at the reload never gets its answer. @param {unknown} scene @returns {Step[]} */
export function storedWrites(scene) {
  /** @type {Step[]} */
  const writes = JSON.parse(sessionStorage.getItem(storageKey(scene)) ?? '[]');
  return writes.map(write => (write.outcome === 'pending' ? { ...write, outcome: 'unknown', text: `${write.text}: unknown` } : write));
}
