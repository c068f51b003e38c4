import { isForStoryGroup, isRetry } from './attempts.js';
import { shorten } from './layers.js';
import { removalsFrom } from './removals.js';
import { isAbsent } from './ring.js';

// What happened to the latest request. Owners come from the shard coordinator, and counts of servers from the cloud.

/** @typedef {import('./attempts.js').Attempt} Attempt */
/** @typedef {import('./history.js').Frame} Frame */
/** @typedef {import('./narration.js').Narration} Narration */
/** @typedef {import('./removals.js').Removals} Removals */
/** @typedef {import('./run.js').Run} Run */

/** @param {number} count */
const serversOf = count => `${count} server${count === 1 ? '' : 's'}`;

/** @param {Attempt} attempt */
const idOf = ({ id }) => shorten(id, 24);

/** The owner that has died since the request arrived, if any. @param {Run} run @param {Attempt} attempt @param {Frame} now */
export function lostOwnerOf(run, attempt, now) {
  const { shard = '', ranOn, bypassedOwner, outcome } = attempt;
  if (outcome === 'failed') return undefined;
  const since = run.history.frameAt(attempt.at).at;
  const owners = run.history.frames.filter(({ at, states, owners }) => at >= since && at <= now.at && !isAbsent(states[owners[shard]]))
    .map(frame => frame.owners[shard]);
  const earlier = ranOn && !bypassedOwner ? [ranOn] : [];
  return [...earlier, ...owners].findLast(node => isAbsent(now.states[node]));
}

/** @param {Run} run @param {Attempt[]} attempts up to `time` @param {Frame} now @param {number} time @returns {Narration} */
export function narrateRequest(run, attempts, now, time) {
  const attempt = attempts[attempts.length - 1];
  const { via, shard = '', outcome, rejection } = attempt;
  const id = idOf(attempt);
  if (!outcome) return { fact: `${via} has received ${id}, and the client waits for the answer` };
  if (outcome === 'unanswered') {
    return { fact: `${via} died before it answered ${id}, so the client cannot know whether it happened`, next: 'Retry' };
  }
  if (outcome === 'unknown') return { fact: `The outcome of ${id} is unknown, but it is safe to send the same ID again`, next: 'Retry' };
  if (rejection) return { fact: `${id} was rejected: ${rejection.replace(/\.$/, '')}`, next: 'Remove two' };
  if (outcome === 'failed') return { fact: `This attempt of ${id} failed and changed nothing`, next: 'Remove two' };

  const lost = lostOwnerOf(run, attempt, now);
  if (lost) {
    const owner = now.owners[shard];
    const successor = owner && !isAbsent(now.states[owner]) ? `${owner} now owns ${id}` : `${id} has no owner yet`;
    return { fact: `${lost} is ${now.states[lost]} and ${successor}, so suppose that the client never got the answer`, next: 'Retry' };
  }

  const { fact, next } = narrateAnswer(attempt, attempts, removalsOf(run, attempts, time), now.owners[shard]);
  // A bypass explains who executed a request, but not why a retry was recognized.
  const link = isRetry(attempt, attempts) || outcome === 'repeat' ? 'and' : 'so';
  return { fact: attempt.bypassedOwner ? `${describeBypass(run, attempt)}, ${link} ${fact}` : fact, next };
}

/** @param {Run} run @param {Attempt[]} attempts @param {number} time @returns {Removals} */
function removalsOf(run, attempts, time) {
  const { id, original, group, change } = attempts[attempts.length - 1];
  const frames = run.groups.filter(frame => frame.name === group && frame.at <= time);
  const first = attempts.find(other => other.id === (original ?? id)) ?? attempts[attempts.length - 1];
  return change < 0 ? removalsFrom(first, attempts, frames) : { deleted: 0, requested: 0, requests: [] };
}

/** @param {Run} run @param {Attempt} attempt */
function describeBypass(run, attempt) {
  const owner = run.history.frameAt(attempt.at).owners[attempt.shard ?? ''];
  const isKnown = owner !== undefined && owner !== attempt.ranOn;
  if (!isKnown) return `${attempt.ranOn} found no owner that could answer`;
  return `${attempt.ranOn} expected a long wait and bypassed the owner ${owner}`;
}

/** @param {Attempt} attempt @param {Attempt[]} attempts @param {Removals} removals @param {string} [owner] now @returns {Narration} */
function narrateAnswer(attempt, attempts, removals, owner) {
  const { ranOn, bypassedOwner, outcome, original, change } = attempt;
  const { deleted, requests } = removals;
  const id = idOf(attempt);
  const subject = bypassedOwner ? 'it' : ranOn;
  if (outcome === 'repeat' || isRetry(attempt, attempts)) return narrateRetry(attempt, attempts, `${subject}`, removals);
  if (original) {
    const hasOneCustomer = requests.every(each => (each.original ?? each.id) === original);
    const isTooMany = hasOneCustomer && deleted > Math.abs(change);
    const total = isTooMany ? `: the cloud has deleted ${serversOf(deleted)}, where the customer asked for ${-change}` : '';
    return { fact: `${subject} executed ${id}, because a new ID makes it a new request${total}`, next: 'Repair' };
  }
  if (change >= 0) return { fact: `${subject} executed ${id}, which asks for ${serversOf(change)} more`, next: 'Remove two' };

  const isOwner = !bypassedOwner && owner === ranOn;
  const deed = isOwner ? `${ranOn} owns ${id} and executed it` : `${subject} executed ${id}`;
  const total = deleted > 0 ? `, and the cloud deleted ${serversOf(deleted)}${describeCauses(removals)}` : '';
  const hasMoved = !bypassedOwner && owner !== undefined && owner !== ranOn;
  const move = hasMoved ? `. Its shard has moved, so ${owner} now owns ${id}` : '';
  return { fact: deed + total + move, next: 'Kill its owner' };
}

/**
 * The count comes from the cloud, so it would also show a cluster that repeats requests.
 * @param {Attempt} attempt @param {Attempt[]} attempts @param {string} subject @param {Removals} removals @returns {Narration}
 */
function narrateRetry(attempt, attempts, subject, removals) {
  const { deleted, requested } = removals;
  const deed = `${subject} ${attempt.outcome === 'repeat' ? 'recognized the ID' : 'completed the retry of'} ${idOf(attempt)}`;
  if (deleted > requested) {
    return { fact: `${deed}, but the cloud has deleted ${serversOf(deleted)}, where the customer asked for ${requested}` };
  }
  const total = deleted > 0 ? `, and the cloud has deleted ${serversOf(deleted)} in all${describeCauses(removals)}` : '';
  return { fact: deed + total, next: isForStoryGroup(attempt, attempts) ? 'Retry with a new ID' : 'Remove two' };
}

/** @param {Removals} removals */
const describeCauses = ({ requests }) => (requests.length > 1 ? `, for ${requests.length} different IDs` : '');
