import { attemptsAt } from './attempts.js';
import { canLose, describeAbsent, describeLiving, describeLostMajority, faultsOf, isSettled, remedyOf, repairOf } from './condition.js';
import { lostOwnerOf, narrateRequest } from './requestcaption.js';
import { secondAt } from './requests.js';
import { isAbsent } from './ring.js';
import { describeStep } from './steps.js';

// The caption above the drawing: what has just happened, and what to try next. It is a pure function of the run, so every tab and a saved
// run agree. It never suggests a kill that could cost the majority.

/** @typedef {import('./attempts.js').Attempt} Attempt */
/** @typedef {import('./history.js').Frame} Frame */
/** @typedef {import('./run.js').Run} Run */
/** @typedef {{ fact: string, next?: string, attempt?: Attempt }} Narration `next` is a button's label, and `attempt` is the subject. */

/** Under traffic, a request is the news for this long. */
const newsMs = 30_000;
const verdicts = ['held', 'violated', 'unknown'];
/** The steps that the drawing does not show. */
const undrawn = ['clock', ...verdicts];

/** @param {Run} run @param {Frame} now @param {number} time @returns {Narration} */
export function narrate(run, now, time) {
  const news = run.isLab ? narrateLab(run, now, time) : narrateNode(run, time);
  const narration = { ...news, ...describeLostMajority(now, run.replicasAt(time)) };
  return run.isPressing ? { ...narration, next: undefined } : narration;
}

/** @param {Run} run @param {number} time */
const latestStep = (run, time) =>
  run.steps.findLast(step => step.at <= time && (step.isFault || ['joined', ...verdicts].includes(step.kind)));

/** A node's own dashboard knows only its timeline. @param {Run} run @param {number} time @returns {Narration} */
function narrateNode(run, time) {
  const step = latestStep(run, time);
  return { fact: step ? describeStep(step) : 'Each request ID belongs to one shard, and each shard runs on one node' };
}

/** @param {Run} run @param {Frame} now @param {number} time @returns {Narration} */
function narrateLab(run, now, time) {
  const attempts = attemptsAt(run.attempts, time);
  const attempt = attempts.at(-1);
  const step = latestStep(run, time);
  if (step && undrawn.includes(step.kind) && step.at > (attempt?.at ?? 0)) return { fact: describeStep(step), next: 'Repair' };

  const replicas = run.replicasAt(time);
  const clock = Math.min(time, run.now);
  const hasTraffic = secondAt(run.seconds, clock) !== undefined;
  if (attempt && isNews(run, attempt, now)) {
    const isRecent = clock - attempt.at <= newsMs && secondAt(run.seconds, attempt.at) !== undefined;
    if (!hasTraffic || isRecent) return { ...advise(narrateRequest(run, attempts, now, time), attempt, now, replicas), attempt };
  }

  const troubles = [...describeLiving(now, replicas), ...describeAbsent(now)];
  if (troubles.length > 0) return { fact: troubles.join('. '), next: repairOf(now) };
  if (hasTraffic) {
    const canLoseAny = Object.keys(now.states).every(node => canLose(now, replicas, node));
    const fact = 'Generated requests add and remove servers, and an auditor checks each one';
    return { fact, next: canLoseAny ? 'Kill' : undefined };
  }
  return { fact: 'A customer says “remove two servers”, and whatever fails, we must not remove four', next: 'Remove two' };
}

/** A later fault replaces a request as the news, unless it hit the request. @param {Run} run @param {Attempt} attempt @param {Frame} now */
function isNews(run, attempt, now) {
  if (!attempt.outcome || lostOwnerOf(run, attempt, now)) return true;
  const known = faultsOf(run.history.frameAt(attempt.endedAt ?? attempt.at));
  if (attempt.outcome === 'unanswered') known.push(attempt.via);
  return faultsOf(now).every(fault => known.includes(fault));
}

/**
 * Replaces the story's next button if the cluster is not fit for it, and says why.
 * @param {Narration} narration @param {Attempt} attempt @param {Frame} now @param {string[]} replicas @returns {Narration}
 */
function advise({ fact, next }, { shard, outcome }, now, replicas) {
  if (!outcome) return { fact };
  if (!isSettled(now)) return { fact: [fact, ...describeLiving(now, replicas)].join('. '), next: remedyOf(now) };
  if (next === 'Repair') return { fact, next: repairOf(now) ?? 'Remove two' };
  // The page cannot act on a request whose ID the event has cut short.
  if (!shard) return { fact, next: 'Remove two' };
  if (next !== 'Kill its owner') return { fact, next };

  const owner = now.owners[shard];
  if (!owner || isAbsent(now.states[owner]) || replicas.length === 0) return { fact, next: 'Retry' };
  if (canLose(now, replicas, owner)) return { fact, next };
  return { fact: `${fact}. Killing ${owner} would leave too few replicas`, next: repairOf(now) ?? 'Retry' };
}
