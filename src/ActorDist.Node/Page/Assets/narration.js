import { attemptsAt, isRetry } from './attempts.js';
import { groupAt } from './fleet.js';
import { shorten } from './layers.js';
import { countRunning } from './replicacount.js';
import { secondAt } from './requests.js';
import { isAbsent } from './ring.js';

// The one sentence above the drawing: what has just happened, and what to try next.

/** @typedef {import('./attempts.js').Attempt} Attempt */
/** @typedef {import('./run.js').Run} Run */
/** @typedef {{ fact: string, next?: string, attempt?: Attempt }} Narration `next` is a button's label, and `attempt` is the subject. */

/** Under traffic, a request or fault is the news for this long. */
const newsMs = 30_000;
const verdicts = ['held', 'violated', 'unknown'];
/** The button that undoes each kind of fault. @type {Record<string, string>} */
const remedies = {
  killed: 'Repair', ended: 'Repair', stopping: 'Repair', paused: 'Repair', clock: 'Repair',
  partitioned: 'Heal', cut: 'Heal', slowed: 'Heal',
};

/** @param {Run} run @param {import('./history.js').Moment} moment @param {number} time @returns {Narration} */
export function narrate(run, moment, time) {
  const narration = narrateLatest(run, moment, time);
  const replicas = run.replicasAt(time);
  const running = countRunning(replicas, moment.states);
  if (replicas.length === 0 || running * 2 > replicas.length) return narration;
  const fact = `With ${running} of ${replicas.length} replicas running there is no majority, so no request can complete`;
  return { ...narration, fact, next: 'Repair' };
}

/** @param {Run} run @param {import('./history.js').Moment} moment @param {number} time @returns {Narration} */
function narrateLatest(run, moment, time) {
  const attempts = attemptsAt(run.attempts, time);
  const last = attempts.at(-1);
  const event = run.steps.findLast(step => step.at <= time && (step.isFault || ['joined', ...verdicts].includes(step.kind)));
  const now = Math.min(time, run.now);
  const newsAt = Math.max(last?.at ?? 0, event?.at ?? 0);
  const isNewsOver = now - newsAt > newsMs || !secondAt(run.seconds, newsAt);
  if (run.isLab && secondAt(run.seconds, now) && isNewsOver) {
    return { fact: 'Generated requests add and remove servers, and an auditor checks each one', next: 'Kill' };
  }

  const isOwnerKilled = event?.kind === 'killed' && event.node === (last?.owner ?? last?.via);
  const isAboutOwner = isOwnerKilled && last?.outcome !== 'failed';
  const isDuringAttempt = event && !verdicts.includes(event.kind) && event.at <= (last?.endedAt ?? Infinity);
  if (last && (!event || isAboutOwner || isDuringAttempt)) {
    return { ...narrateAttempt(last, attempts, moment, groupAt(run.groups, time)), attempt: last };
  }
  if (event) return { fact: describeEvent(event), next: event.kind === 'started' ? undefined : remedies[event.kind] ?? 'Remove two' };
  if (!run.isLab) return { fact: 'Each square is a shard, which owns a share of the request IDs and runs on one node' };
  return { fact: 'A customer says “remove two servers”, and whatever fails, we must not remove four', next: 'Remove two' };
}

/** @param {import('./steps.js').Step} step */
function describeEvent({ kind, text }) {
  const needsKind = ['cut', 'slowed', 'healed', ...verdicts].includes(kind);
  const sentence = needsKind ? `${kind}: ${text}` : text;
  return needsKind || text.startsWith('the ') ? sentence[0].toUpperCase() + sentence.slice(1) : sentence;
}

/**
 * @param {Attempt} attempt @param {Attempt[]} attempts @param {import('./history.js').Moment} moment
 * @param {import('./fleet.js').GroupFrame} [group]
 * @returns {Narration}
 */
function narrateAttempt(attempt, attempts, { states, owners }, group) {
  const { via, owner = '', shard = '', outcome, original, change } = attempt;
  const id = shorten(attempt.id, 24);
  if (!outcome) return { fact: `${via} has received ${id}, and passes it to the owner of its shard` };
  if (outcome === 'unanswered') {
    return { fact: `${via} died before it answered ${id}, so the client cannot know whether it happened`, next: 'Retry' };
  }
  if (outcome === 'unknown') return { fact: `The outcome of ${id} is unknown, but it is safe to send the same ID again`, next: 'Retry' };
  if (outcome === 'failed') return { fact: `This attempt of ${id} failed and changed nothing`, next: 'Remove two' };
  if (isAbsent(states[owner])) {
    const successor = owners[shard] && owners[shard] !== owner ? `${owners[shard]} now owns ${id}` : `${id} has no owner yet`;
    return { fact: `${owner} is dead and ${successor}, so suppose that the client never got the answer`, next: 'Retry' };
  }

  // The count comes from the cloud, so it would also show a cluster that repeats requests.
  const first = attempts.find(other => other.id === (original ?? attempt.id)) ?? attempt;
  const drawn = change < 0 && group?.name === attempt.group ? group : undefined;
  const { deleted, requested, ids } = removalsSince(first.at, attempts, drawn);
  const servers = `${deleted} server${deleted === 1 ? '' : 's'}`;
  if (outcome === 'repeat' || isRetry(attempt, attempts)) {
    const verb = outcome === 'repeat' ? 'recognized the ID' : 'completed the retry of';

    // The cloud may have deleted servers late, for a request before this one.
    const overall = removalsSince(0, attempts, drawn);
    if (deleted > requested && overall.deleted > overall.requested) {
      return { fact: `${owner} ${verb} ${id}, but the cloud has deleted ${servers}, where the customer asked for ${requested}` };
    }
    const causes = ids > 1 ? `, for ${ids} different IDs` : '';
    const total = deleted > 0 ? `, and the cloud has deleted ${servers} in all${causes}` : '';
    return { fact: `${owner} ${verb} ${id}${total}`, next: 'Retry with a new ID' };
  }
  if (original) {
    const isTooMany = change < 0 && deleted > -change;
    const total = isTooMany ? `: the cloud has deleted ${servers}, where the customer asked for ${-change}` : `, so ${owner} executed it`;
    const isDamaged = Object.values(states).some(isAbsent);
    return { fact: `A new ID makes it a new request${total}`, next: isDamaged ? 'Repair' : undefined };
  }
  if (change > 0) return { fact: `${owner} executed ${id}, which asks the cloud for ${change} more`, next: 'Remove two' };
  return { fact: `${owner} owns ${id} and executed it${deleted > 0 ? `, and the cloud deleted ${servers}` : ''}`, next: 'Kill its owner' };
}

/**
 * How many of a group's servers the cloud has deleted since a time, and how many the clients have asked for. Each ID counts once.
 * @param {number} since @param {Attempt[]} attempts @param {import('./fleet.js').GroupFrame} [group]
 */
function removalsSince(since, attempts, group) {
  if (!group) return { deleted: 0, requested: 0, ids: 0 };
  const removals = attempts.filter(each => each.at >= since && each.group === group.name && each.change < 0 && each.outcome !== 'failed');
  const sizes = new Map(removals.map(({ id, change }) => [id, -change]));
  return {
    deleted: group.deleted.filter(({ at }) => at >= since).length,
    requested: [...sizes.values()].reduce((sum, size) => sum + size, 0),
    ids: sizes.size,
  };
}
