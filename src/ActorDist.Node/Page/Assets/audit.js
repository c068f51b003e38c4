import { find, h, render } from './render.js';

// The auditor's counts and verdict for the generated traffic.

/** @param {import('./run.js').Run} run @param {number} time */
export function drawAudit({ isLab, traffic, seconds }, time) {
  const isLatest = time >= (seconds.at(-1)?.at ?? Infinity);
  const audit = isLatest ? traffic?.audit : seconds.findLast(({ at }) => at <= time)?.audit;
  const isFinal = isLatest && traffic?.state === 'ended';
  /** @type {(name: string, value: number | undefined, look?: string) => import('./render.js').Child} */
  const figure = (name, value, look) =>
    h('div', {}, h('dt', {}, name), h('dd', { class: look, 'data-figure': name }, value?.toLocaleString('en') ?? '–'));
  /** Zero is good news only after a check. @type {(name: string, value?: number) => import('./render.js').Child} */
  const failures = (name, value) =>
    figure(name, value || audit?.checked ? value : undefined, value ? 'violated' : audit?.verdict === 'held' ? 'held' : undefined);
  find('#audit').hidden = !isLab;
  render(find('#audit'), [
    h('dl', {}, figure('acknowledged', audit?.acknowledged), figure('audited', audit?.checked),
      failures('lost', audit?.lost), failures('executed twice', audit?.repeated)),
    h('p', {}, !audit ? 'No request has been audited yet.'
      : [h('b', { class: audit.verdict }, `${isFinal ? 'Final audit' : 'Audit'}: ${audit.verdict}. `), audit.sentence]),
  ]);
}
