// How the generated traffic to an application fares at one moment.

/** @typedef {import('./run.js').Run} Run */
/** @typedef {{ state: 'none' | 'starting' | 'good' | 'waiting' | 'failing' | 'auditing' | 'ended', text: string }} Flow */

/** The number of one-second samples that describe the present. */
const judgedSamples = 5;
/** Samples that are further apart belong to different runs. */
const longestGapMs = 5000;
/** A slow first answer is no outage. */
const stalledSamples = 3;

/** @param {number} count @param {string} noun */
export const countOf = (count, noun) => `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

/** @param {Run} run @param {number} time @returns {Flow} `text` is a sentence without its full stop, or ''. */
export function flowAt({ seconds, traffic, now }, time) {
  const state = time >= (seconds.at(-1)?.at ?? now) ? traffic?.state : undefined;
  if (state === 'auditing') return { state, text: 'The traffic has stopped, and its final check is running' };
  if (state === 'ended') return { state, text: describeVerdict(traffic) };

  // A run may begin right after the last one.
  const startedAt = Date.parse(traffic?.startedAt ?? '');
  const samples = latestRun(startedAt <= time ? seconds.filter(({ at }) => at > startedAt) : seconds, Math.min(time, now));
  if (samples.length === 0) return state ? { state: 'starting', text: 'The traffic is starting' } : { state: 'none', text: '' };
  if (state === 'ending') {
    return { state: 'auditing', text: `The traffic has stopped, and waits for ${countOf(samples[samples.length - 1].waiting, 'answer')}` };
  }
  return judge(samples);
}

/** The samples of the run that is under way at a time. @param {import('./run.js').Second[]} seconds @param {number} time */
function latestRun(seconds, time) {
  const end = seconds.findLastIndex(({ at }) => at <= time) + 1;
  let start = end;
  for (let next = time; start > 0 && next - seconds[start - 1].at < longestGapMs; next = seconds[start].at) start--;
  return seconds.slice(start, end);
}

/** @param {import('./run.js').Second[]} samples @returns {Flow} */
function judge(samples) {
  const recent = samples.slice(-judgedSamples);
  const sum = (/** @type {'acknowledged' | 'failed' | 'wrong'} */ field) => recent.reduce((total, each) => total + (each[field] ?? 0), 0);
  const idleSeconds = samples.length - 1 - samples.findLastIndex(({ acknowledged }) => acknowledged > 0);
  if (idleSeconds >= stalledSamples) return { state: 'failing', text: `No request has succeeded for ${idleSeconds} s` };

  const bad = [
    sum('failed') > 0 && `${countOf(sum('failed'), 'request')} failed`,
    sum('wrong') > 0 && `${countOf(sum('wrong'), 'answer')} ${sum('wrong') === 1 ? 'was' : 'were'} wrong`,
  ].filter(Boolean);
  if (bad.length > 0) return { state: 'failing', text: `${bad.join(' and ')} in the last ${recent.length} s` };
  if (sum('acknowledged') === 0) return { state: 'starting', text: 'The traffic is starting' };

  // With retries, a request to a lost shard does not fail. It stays open.
  const { waiting } = recent[recent.length - 1];
  const isBacklog = waiting > Math.max(2, sum('acknowledged') / recent.length);
  return isBacklog ? { state: 'waiting', text: `${countOf(waiting, 'request')} wait for an answer` } : { state: 'good', text: '' };
}

/** A saved run may lack the sentence. @param {import('./run.js').Traffic | null} traffic */
function describeVerdict(traffic) {
  if (!traffic?.answers?.claim && !traffic?.answers?.expect) return 'The traffic has ended. Its answers were counted, but not checked';
  const { verdict, sentence } = traffic.audit;
  return sentence ? `The verdict is ${verdict}. ${sentence.replace(/\.$/, '')}` : `The verdict is ${verdict}`;
}
