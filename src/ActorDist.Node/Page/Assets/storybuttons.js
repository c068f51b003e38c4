import { isForStoryGroup } from './attempts.js';
import { faultsOf } from './condition.js';
import { isAbsent } from './ring.js';

// The state of the four buttons of "remove two servers". It is a pure function of the run, so every tab agrees.

/** @typedef {import('./run.js').Run} Run */
/** @typedef {{ name: string, label: string, isEnabled: boolean, isRunning: boolean }} StoryButton `name` is part of the lab's route. */

const labels = { remove: 'Remove two', kill: 'Kill its owner', retry: 'Retry', 'new-id': 'Retry with a new ID' };
const errorShownMs = 20_000;

/** The node that runs the latest request's shard, if it is known. @param {Run} run @returns {string | undefined} */
const ownerOf = ({ attempts, history }) => history.last.owners[attempts.at(-1)?.shard ?? ''];

/** No button works in a rewound drawing, which may show another request and owner. @param {Run} run @returns {StoryButton[]} */
export function buttonsOf(run, isLive = true) {
  const { states } = run.history.last;
  const owner = ownerOf(run);
  const canSend = Object.values(states).includes('up');
  const latest = run.attempts.at(-1);
  const canResend = canSend && Boolean(latest?.shard);
  // A new ID changes the group again, so it is never offered for a group of the user's.
  const canRepeat = canResend && latest !== undefined && isForStoryGroup(latest, run.attempts);
  /** @type {Record<string, boolean>} */
  const isPossible = { remove: canSend, kill: owner !== undefined && !isAbsent(states[owner]), retry: canResend, 'new-id': canRepeat };
  const running = run.press?.button === 'remove-and-kill' ? 'remove' : run.press?.button;
  return Object.entries(labels).map(([name, label]) =>
    ({ name, label, isEnabled: isLive && !run.isPressing && isPossible[name], isRunning: run.isPressing && name === running }));
}

/**
 * Why a press failed. It is shown for a while, or until the faults of that moment are repaired.
 * @param {Run} run @param {{ error?: string | null, endedAt?: number | null } | null} press
 */
export function errorOf({ history, now }, press) {
  if (!press?.error) return '';
  const endedAt = press.endedAt ?? 0;
  const isRepaired = faultsOf(history.frameAt(endedAt)).length > 0 && faultsOf(history.last).length === 0;
  return isRepaired || now - endedAt >= errorShownMs ? '' : press.error;
}

/** What the user sees. The lab rejects a press if that has changed. @param {Run} run */
export function seenOf(run) {
  return { press: String(run.press?.number ?? 0), request: run.attempts.at(-1)?.id ?? '', owner: ownerOf(run) ?? '' };
}
