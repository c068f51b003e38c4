import { describeAbsent, describeLiving, isSettled, repairOf } from './condition.js';
import { flowAt } from './flow.js';
import { isAbsent } from './ring.js';
import { describeCrash, isCrash, isViolation, troublesAt } from './troubles.js';

// The caption of an application. Like that of ActorDist nodes, it is a pure function of the run, so every tab and a saved run agree.

/** @typedef {import('./history.js').Frame} Frame */
/** @typedef {import('./run.js').Run} Run */
/** @typedef {import('./troubles.js').Trouble} Trouble */

/** @type {Record<string, string>} */
const violations = { lost: 'A write was lost', repeated: 'A write was repeated', violated: 'The check is violated' };
/** With fewer, Akka's default split-brain resolver may down the survivor too. */
const fewestForKill = 3;

/** @param {Trouble} violation */
export const headlineOf = ({ problem }) => violations[problem.check];

/** @param {Run} run @param {Frame} now @param {number} time @returns {import('./narration.js').Narration} */
export function narrateApplication(run, now, time) {
  const troubles = troublesAt(run, time);
  const violation = troubles.find(isViolation);
  const crashes = troubles.filter(trouble => isCrash(trouble) && isAbsent(now.states[trouble.problem.node]));
  const flow = flowAt(run, time);
  const living = Object.keys(now.states).filter(node => !isAbsent(now.states[node]));
  const faults = [...crashes.map(describeCrash), ...describeLiving(now, living), ...describeAbsent(now)];
  const isVerdictNews = !violation && faults.length === 0;
  const sentences = [violation && headlineOf(violation), ...faults, (flow.state !== 'ended' || isVerdictNews) && flow.text].filter(Boolean);
  const fact = sentences.join('. ') || describeCalm(run, flow.state === 'good', troubles.length > 0);
  return { fact, next: run.rebuild?.doing ? undefined : advise(now, flow, troubles, crashes) };
}

/** @param {Run} run @param {boolean} hasTraffic @param {boolean} hasProblems */
function describeCalm({ application }, hasTraffic, hasProblems) {
  const facts = hasTraffic ? `The nodes of ${application} take turns to answer the traffic` : `These nodes run ${application}`;
  if (hasProblems) return `${facts}, and report a problem`;
  return hasTraffic ? facts : `${facts}, and each of its shards appears at its first message`;
}

/** @param {Frame} now @param {import('./flow.js').Flow} flow @param {Trouble[]} troubles @param {Trouble[]} crashes */
function advise(now, flow, troubles, crashes) {
  const states = Object.values(now.states);
  // Another start of the same build would probably crash again. The banner says what to do.
  if (crashes.length > 0) return undefined;
  // A heal cannot bring back a member that was downed. Repair heals too.
  if (states.some(state => isAbsent(state) || state === 'down')) return 'Repair';
  if (!isSettled(now)) return repairOf(now);
  if (states.length === 0) return undefined;
  if (flow.state === 'none' || flow.state === 'ended') return 'Start traffic';
  const isHealthy = flow.state === 'good' && troubles.length === 0 && !now.silent?.length;
  return isHealthy && states.length >= fewestForKill ? 'Kill' : undefined;
}
