import { h } from './render.js';

// The findings of /v1/doctor. Its summary, /v1/health, leaves out those that take no service down, such as a missing cloud.

/** @typedef {{ check: string, status: string, message: string, remedy?: string | null, node?: string | null }} Finding */

const maxAge = 10_000;
const recheckInterval = 4000;

export class Doctor {
  /** The findings that are not ok, or null if the doctor has not answered. @type {Finding[] | null} */
  findings = null;
  #dueAt = -Infinity;
  #isAsking = false;
  #summary = '';
  #ask;

  /** @param {() => Promise<Response>} ask */
  constructor(ask) { this.#ask = ask; }

  /**
   * Call it with every summary. The doctor questions every node, so it is asked only if its findings are old or the summary has changed.
   * @param {{ node: string, message: string, causes: string[] } | null} summary
   */
  async follow(summary) {
    const key = JSON.stringify([summary?.node, summary?.message, summary?.causes]);
    if (key !== this.#summary) {
      this.#summary = key;
      this.#dueAt = -Infinity;
      this.findings = null;
    }
    if (!summary || this.#isAsking || performance.now() < this.#dueAt) return;
    this.#isAsking = true;
    /** @type {{ checks?: Finding[] } | null} */
    const diagnosis = await this.#ask().then(reply => reply.json()).catch(() => null);
    this.#isAsking = false;
    if (key !== this.#summary) return;
    this.findings = diagnosis?.checks?.filter(finding => finding.status !== 'ok') ?? null;
    // A warning may be brief, as after a restart.
    this.#dueAt = performance.now() + (this.findings?.length === 0 ? maxAge : recheckInterval);
  }
}

/**
 * The line that stands for the cluster's health. It is green only if the doctor has found nothing.
 * @param {{ status: string, message: string, commands: string[] }} summary @param {Finding[] | null} findings
 * @returns {{ look: string, text: string }}
 */
export function healthHeadline({ status, message, commands }, findings) {
  const count = message.split('. ')[0];
  const hint = commands.length > 0 ? ': causes and repair' : '';
  if (status !== 'ok') return { look: status === 'critical' ? 'bad' : 'warn', text: count + hint };
  if (!findings) return { look: 'unknown', text: `${count}. Waiting for the doctor …` };
  if (findings.length === 0) return { look: 'good', text: count };
  const look = findings.some(finding => finding.status === 'critical') ? 'bad' : 'warn';
  const news = findings.length === 1 ? findings[0].message : `The doctor reports ${findings.length} problems.`;
  return { look, text: `${count}. ${news}` };
}

/** @param {Finding[]} findings */
export function drawFindings(findings) {
  return findings.length > 0 && h('ul', { class: 'findings', 'aria-label': 'Findings of the doctor' }, findings.map(finding =>
    h('li', { 'data-check': finding.check },
      h('b', { class: finding.status === 'critical' ? 'state-bad' : 'state-warn' }, finding.node && `${finding.node}: `, finding.message),
      ' ', finding.remedy)));
}
