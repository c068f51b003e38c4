import { request } from './access.js';
import { Doctor, drawFindings, healthHeadline } from './doctor.js';
import { find, h, render } from './render.js';

// Shows the doctor's summary (/v1/health) and findings. The nodes decide what works. This file only fetches and prints their answers.

/**
 * @typedef {{ node: string, status: 'ok' | 'warning' | 'critical', message: string, causes: string[], commands: string[], notes: string[],
 *   nodes: { name: string, state: string, isSuspected: boolean }[], services: Record<string, string> }} Summary
 */
/** @typedef {import('./model.js').Model} Model */

const pollInterval = 1000;
const mostOtherViews = 12;
const doctorTimeout = 15_000;
const autoscalingChecks = ['cloud', 'cloud-calls', 'groups', 'restore'];
const looks = { ok: 'good', warning: 'warn', critical: 'bad' };
const services = { requests: 'Scaling', registers: 'Registers', 'quorum-store': 'Quorum store', crdts: 'Local CRDTs' };
/** @type {Record<string, string[]>} */
const availabilities = { available: ['good', '● works'], partial: ['warn', '◆ may fail'], unavailable: ['bad', '✕ fails'] };

/** @param {Model} model @param {import('./connection.js').Connection} connection */
export async function startHealth(model, connection) {
  /** Other nodes' views: null if a node did not answer. A paused node must not delay the others. @type {Map<string, Summary | null>} */
  const others = new Map();
  const asking = new Set();
  const doctor = new Doctor(() => connection.get('/v1/doctor', { signal: AbortSignal.timeout(doctorTimeout) }));
  /** @param {string} name @param {string} base */
  const ask = async (name, base) => {
    asking.add(name);
    const summary = await load(base);
    others.set(name, summary?.node === name ? summary : null);
    asking.delete(name);
  };
  for (;; await new Promise(done => setTimeout(done, pollInterval))) {
    // The probes would add traffic to a tour step or an experiment.
    const isShown = !document.hidden && !['tour', 'experiments'].includes(document.body.dataset.shows ?? '');
    const own = isShown ? await load(connection.base) : null;
    doctor.follow(own);
    model.takeStates(new Map(own?.nodes.map(({ name, state }) => [name, state])));

    // The other side of a partition can only speak for itself.
    const disputed = (own?.nodes ?? []).filter(node => node.name !== own?.node && (node.isSuspected || node.state !== 'up'))
      .map(({ name }) => name).filter(name => baseOf(model, name)).slice(0, mostOtherViews);
    for (const name of others.keys()) if (!disputed.includes(name)) others.delete(name);
    for (const name of disputed) if (!asking.has(name)) ask(name, baseOf(model, name));
    draw(own, disputed.flatMap(name => others.get(name) ?? []), disputed.filter(name => !others.get(name)), doctor.findings);
    render(find('#groups-health'), [drawFindings(doctor.findings?.filter(({ check }) => autoscalingChecks.includes(check)) ?? [])]);
  }
}

/** Where the browser can ask a node, or '' if it cannot. @param {Model} model @param {string} name */
export function baseOf(model, name) {
  if (model.processes) return model.processes[name] === 'running' ? `/stage/nodes/${name}/http` : '';
  return model.doors?.has(name) ? `${location.protocol}//${model.doors.get(name)}` : '';
}

/** @param {string} base @returns {Promise<Summary | null>} null is shown as unknown */
async function load(base) {
  try {
    const reply = await request(`${base}/v1/health`, { signal: AbortSignal.timeout(4000) });
    return reply.ok ? await reply.json() : null;
  } catch {
    return null;
  }
}

/**
 * @param {Summary | null} own @param {Summary[]} others @param {string[]} silent
 * @param {import('./doctor.js').Finding[] | null} findings
 */
function draw(own, others, silent, findings) {
  /** @type {Map<string, Summary[]>} */
  const sides = new Map();
  for (const view of own ? [own, ...others] : []) {
    const key = JSON.stringify([view.message, view.causes]);
    sides.set(key, [...sides.get(key) ?? [], view]);
  }
  const commands = [own, ...others].find(view => view?.commands.length)?.commands ?? [];
  const headline = own && healthHeadline({ ...own, commands }, findings);
  const namesOf = (/** @type {Summary[]} */ views) => views.map(({ node }) => node).join(', ');
  render(find('#story'), [
    !own && h('p', { 'data-look': 'unknown' }, 'Health is unknown: no node has reported.'),
    own && h('table', {},
      h('tr', {}, ['Health, seen from', ...Object.values(services)].map(name => h('th', { scope: 'col' }, name))),
      [...sides.values()].map(views => h('tr', {}, h('th', { scope: 'row' }, namesOf(views)), Object.keys(services).map(service => {
        const [look, word] = availabilities[views[0].services[service]] ?? ['warn', '? unknown'];
        return h('td', { class: `state-${look}`, 'data-service': service }, word);
      })))),
    h('details', { hidden: !own },
      h('summary', { class: `state-${headline?.look}` }, headline?.text),
      h('div', {},
        [...sides.values()].map(views => h('p', { 'data-look': looks[views[0].status] },
          h('strong', {}, `Seen from ${namesOf(views)}: `), views[0].message, ' ',
          h('small', {}, [...views[0].causes, ...views[0].notes].join(' ')))),
        own?.status === 'ok' && drawFindings(findings ?? []),
        silent.length > 0 && h('p', { 'data-look': 'unknown' }, `No report from ${silent.join(', ')}. Health there is unknown.`),
        commands.length > 0 && h('p', { 'data-look': 'warn' }, 'To repair, run: ', h('code', { id: 'repair' }, commands.join('; '))))),
  ]);
}
