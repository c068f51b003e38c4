// Idempotency keys for the writes that a resend would apply twice.

/** An older epoch would shorten the time for which a key is valid. */
const epochLifetime = 60_000;
let epoch = { value: '', seenAt: -Infinity };

/** Remembers the epoch that a node has sent. @param {Response} reply */
export function noteEpoch(reply) {
  const value = reply.headers.get('Idempotency-Epoch');
  if (value) epoch = { value, seenAt: Date.now() };
}

/** Returns the header with a new key. The key is short-lived if the epoch is known. Send the same one with each retry. */
export function newKeyHeader() {
  const random = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');
  const isRecent = Date.now() - epoch.seenAt < epochLifetime;
  return { 'Idempotency-Key': `actordist-auto.${isRecent ? epoch.value : ''}.${random}` };
}
