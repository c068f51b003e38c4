import { describeProblem } from './problems.js';

// An application's problems, crashes and violated checks over time. Trouble.cs in the lab defines them. Times are Unix milliseconds.

/** @typedef {{ at: string, who: string, text: string }} StoryStep `who` is a node, `fault` or `repair`. */
/**
 * @typedef {{ at: number, endedAt: number | null, problem: import('./problems.js').Problem, firstMessage: string,
 *   story: StoryStep[] }} Trouble
 */
/** @typedef {import('./steps.js').Step} Step */

/** @param {Trouble} trouble */
export const isViolation = ({ problem }) => ['lost', 'repeated', 'violated'].includes(problem.check);

/** @param {Trouble} trouble */
export const isCrash = ({ problem }) => problem.check === 'crash';

/** The type without its namespace and text, or ''. @param {string | null} exception */
export const typeOf = exception => /^(?:\w+\.)*(\w+)/.exec(exception ?? '')?.[1] ?? '';

/** The troubles that last at a time, in the words of that time. @param {import('./run.js').Run} run @param {number} time */
export function troublesAt({ troubles, now }, time) {
  const lasting = troubles.filter(({ at, endedAt }) => at <= time && (endedAt === null || time < endedAt));
  return time >= now ? lasting : lasting.map(each => ({ ...each, problem: { ...each.problem, message: each.firstMessage } }));
}

/** @param {Trouble} crash */
export function describeCrash({ problem: { node, exception } }) {
  return exception ? `${node} crashed with ${typeOf(exception)}` : `${node} ended before it had joined`;
}

/** The lines of the timeline, in no order. @param {Trouble[]} troubles @returns {Step[]} */
export function stepsOfTroubles(troubles) {
  return troubles.flatMap(trouble => {
    const { at, endedAt, problem, firstMessage, story } = trouble;
    /** @type {(when: number, kind: string, text: string) => Step} */
    const step = (when, kind, text) => ({ at: when, kind, node: problem.node, text, isFault: false });
    if (isCrash(trouble)) return [step(at, 'crashed', describeCrash(trouble))];
    if (isViolation(trouble)) {
      // The timeline already has the story's faults and repairs.
      const calls = story.filter(({ who }) => who !== 'fault' && who !== 'repair');
      return [...calls.map(call => step(Date.parse(call.at), 'evidence', call.text)), step(at, problem.check, firstMessage)];
    }
    // It also has every change of the membership.
    if (problem.check === 'membership') return [];
    const subject = `${describeProblem(problem)} on ${problem.node}`;
    return [step(at, 'problem', `${subject}. ${firstMessage}`), ...endedAt === null ? [] : [step(endedAt, 'cleared', subject)]];
  });
}
