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

  const { succeeded, failed, wrong, lost, repeated, routes, expect, watched, lastSuccess, lastFailure, lastWrong } = record.answers;
  /** @type {Answers} */
  const answers = {
    succeeded, failed, wrong, lost, repeated,
    routes: routes.map(withoutQuery),
    expect: expect && '…',
    watched: watched.map(statusOf),
    lastSuccess: lastSuccess && statusOf(lastSuccess),
    lastFailure: lastFailure && statusOf(lastFailure),
    lastWrong: lastWrong && statusOf(lastWrong),
  };
  return { ...record, answers, audit: record.audit && { ...record.audit, sentence: '' } };
}
