import { isCrash, typeOf } from './troubles.js';

// An application's queries and bodies may hold credentials, and a saved run is made to be shared.

/** @typedef {import('./answers.js').Answer} Answer */
/** @typedef {import('./answers.js').Answers} Answers */

/** @param {string} route */
const withoutQuery = route => route.split('?')[0];

/** @param {Answer} answer @returns {Answer} */
const statusOf = ({ node, route, status }) => ({ node, route: withoutQuery(route), status, text: '' });

/**
 * Keeps the counts, methods, paths and statuses of an application's traffic. It names what it keeps, so a new field stays out.
 * @template {{ answers?: Answers, audit?: import('./run.js').Audit }} T
 * @param {T} record a second, or the traffic as a whole
 * @returns {T}
 */
export function withoutUserText(record) {
  if (!record.answers) return record;

  const { succeeded, failed, wrong, lost, repeated, retries, claim, routes, expect } = record.answers;
  const { watched, lastSuccess, lastFailure, lastWrong } = record.answers;
  /** @type {Answers} */
  const answers = {
    succeeded, failed, wrong, lost, repeated, retries, claim,
    routes: routes.map(withoutQuery),
    expect: expect && '…',
    watched: watched.map(statusOf),
    lastSuccess: lastSuccess && statusOf(lastSuccess),
    lastFailure: lastFailure && statusOf(lastFailure),
    lastWrong: lastWrong && statusOf(lastWrong),
  };
  return { ...record, answers, audit: record.audit && { ...record.audit, sentence: '' } };
}

/**
 * An exception's text may quote a request or a connection string. That of a crash comes from the log, which is never saved.
 * @param {import('./troubles.js').Trouble} trouble @param {boolean} keepsUserText @returns {import('./troubles.js').Trouble}
 */
export function savedTrouble(trouble, keepsUserText) {
  if (keepsUserText && !isCrash(trouble)) return trouble;

  const { problem, firstMessage } = trouble;
  // After its count, a recurring failure quotes the application's log entry.
  const withoutQuote = (/** @type {string} */ message) => (problem.check === 'failures' ? message.replace(/\. .*/s, '.') : message);
  return {
    ...trouble,
    firstMessage: withoutQuote(firstMessage),
    problem: { ...problem, message: withoutQuote(problem.message), exception: typeOf(problem.exception) || null },
  };
}
