import { call, reasonOf } from './call.js';
import { isConfirmed } from './faults.js';
import { drawServers } from './fleet.js';
import {
  addPolicies, breakServer, converge, createGroup, demoTenant, longestName, replaceServer, resize, runPolicy,
} from './groupactions.js';
import { groupLabels, narrateGroup } from './groupcaption.js';
import { drawGroupChart } from './groupchart.js';
import { drawGroupTable, groupFragment, tenantOf } from './grouptable.js';
import { GroupWatch } from './groupwatch.js';
import { drawCaption, Presses } from './guide.js';
import { shorten, showNewest } from './layers.js';
import { find, h, render } from './render.js';
import { drawSteps } from './steps.js';
import { whileShown } from './views.js';

// The Autoscaling view: one group at `#autoscaling/TENANT/ID`, above the table of all groups.

/** @typedef {import('./grouptable.js').GroupRow} GroupRow */
/** @typedef {import('./call.js').Reply} Reply */

const groupInterval = 500;
const listInterval = 1500;

/** @param {Event} event */
const valueOf = event => /** @type {HTMLInputElement} */ (event.target).value;

export class AutoscalingView {
  /** Undefined until they have been read, and while they cannot be. @type {GroupRow[] | undefined} */
  #rows;
  #note = 'Reading the groups';
  /** @type {GroupWatch | undefined} */
  #watch;
  #presses = new Presses(() => this.draw());
  #typedName = '';
  #policyId = '';
  #metric = '50';
  #error = '';
  #source;
  #connection;

  /** @param {import('./source.js').Source} source @param {import('./connection.js').Connection} connection */
  constructor(source, connection) {
    this.#source = source;
    this.#connection = connection;
    whileShown(['autoscaling'], listInterval, () => this.#list());
    whileShown(['autoscaling'], groupInterval, () => this.#refresh());
  }

  draw() {
    const row = this.#row;
    const watch = this.#watch?.key === row?.group && this.#watch?.isLoaded ? this.#watch : undefined;
    const record = row && watch?.record(this.#attemptsFor(row));
    const picture = row && watch && record && {
      name: shorten(row.name, 24), desired: watch.desired, least: row.least, status: row.status,
      problem: row.error ?? (row.status === 'active' ? row.note : null),
      servers: watch.servers, steps: record.steps, hasPolicies: watch.policies.length > 0, canBreak: watch.isFromCloud,
    };
    const isKnown = this.#rows !== undefined && (picture !== undefined || row === undefined);
    const advice = isKnown ? narrateGroup(picture) : { fact: this.#note || 'Reading the group' };
    const next = this.#presses.isBusy || this.#connection.isElsewhere ? undefined : advice.next;
    this.#drawButtons(row, watch, next);
    render(find('#group-caption'), drawCaption({ fact: advice.fact, next }));
    render(find('#group-servers'), row && watch ? drawGroup(row, watch) : [h('p', { class: 'quiet' }, 'A group’s servers appear here.')]);
    const chart = find('#group-chart');
    render(chart, [record && drawGroupChart(record, chart.clientWidth, chart.clientHeight)]);
    const hint = h('li', { class: 'quiet' }, 'Requests, policy runs and failures appear here, from this page, pbm or HTTP.');
    render(find('#group-steps'), record ? drawSteps(record.steps) : [hint]);
    showNewest(find('#group-steps'));
    render(find('#groups-note'), [this.#note ? `${this.#note}.` : this.#rows?.length === 0 && 'There are no groups.']);
    find('#groups').hidden = !this.#rows?.length;
    render(find('#groups'), drawGroupTable(this.#rows ?? [], row?.group));
  }

  /** The group that the URL names. Without one, the view stays with the group that it has shown. */
  get #row() {
    const rows = this.#rows ?? [];
    const named = rows.find(({ group }) => groupFragment(group) === location.hash);
    return named ?? rows.find(({ group }) => group === this.#watch?.key) ?? rows.at(0);
  }

  get #freeName() {
    const taken = (this.#rows ?? []).map(({ name }) => name);
    return ['shop', ...taken.map((_, i) => `shop-${i + 2}`)].find(name => !taken.includes(name)) ?? '';
  }

  /** @param {GroupRow} row */
  #attemptsFor(row) {
    const names = [row.group, row.name, `${tenantOf(row)}/${row.name}`];
    return this.#source.attempts.filter(({ group }) => names.includes(group));
  }

  async #list() {
    const reply = await call('GET', `${this.#connection.base}/cluster/groups`);
    this.#rows = reply.body.groups;
    if (!this.#rows) this.#note = `The groups are unknown, because ${reasonOf(reply)}`;
    else this.#note = this.#rows.length === reply.body.limit ? `These are the first ${reply.body.limit} groups` : '';
  }

  async #refresh() {
    const key = this.#row?.group;
    if (key === undefined) return;
    if (this.#watch?.key !== key) this.#watch = new GroupWatch(key);
    await this.#watch.refresh(this.#connection.base, this.#source.isLab);
  }

  /** @param {GroupRow | undefined} row @param {GroupWatch | undefined} watch @param {string} [next] */
  #drawButtons(row, watch, next) {
    /** @type {(id: keyof groupLabels, isPossible: boolean, send: (group: GroupWatch) => Promise<Reply>) => import('./render.js').Child} */
    const button = (id, isPossible, send) => {
      const label = groupLabels[id];
      const isEnabled = isPossible && watch !== undefined && !this.#connection.isElsewhere;
      const run = async () => watch && this.#send(label, row, () => send(watch));
      return this.#presses.draw({ id: `group-${id}`, label, isEnabled, run }, next);
    };
    const policies = watch?.policies ?? [];
    const policy = policies.find(({ id }) => id === this.#policyId) ?? policies.at(0);
    const needsMetric = Boolean(policy?.steps ?? policy?.targetTracking);
    const victim = watch?.servers.find(({ status }) => status === 'ACTIVE')?.id ?? '';
    const canBreak = watch?.isFromCloud ?? this.#source.isLab;
    const choosePolicy = (/** @type {Event} */ event) => { this.#policyId = valueOf(event); };
    const typeMetric = (/** @type {Event} */ event) => { this.#metric = valueOf(event); };
    render(find('#group-buttons'), [
      this.#drawCreation(next),
      h('div', { class: 'group' }, button('add', true, group => resize(group, 2)), button('remove', true, group => resize(group, -2))),
      h('div', { class: 'group' },
        policy ? button('policy', true, group => runPolicy(group, policy.id, needsMetric ? this.#metric : undefined))
          : button('addPolicies', true, addPolicies),
        policy && h('select', { id: 'group-policies', 'aria-label': 'Policy', value: policy.id, onchange: choosePolicy },
          policies.map(({ id, name }) => h('option', { value: id }, shorten(name, 24)))),
        needsMetric && h('label', {}, 'Metric ', h('input', { type: 'number', min: 0, value: this.#metric, oninput: typeMetric }))),
      h('div', { class: 'group faults' },
        canBreak ? button('fail', victim !== '', () => breakServer(victim))
          : button('replace', victim !== '', group => replaceServer(group, victim)),
        button('converge', row?.status !== 'paused', converge)),
      h('p', { id: 'group-result', class: 'violated', role: 'alert' }, this.#error),
    ]);
  }

  /** @param {string} [next] */
  #drawCreation(next) {
    const name = this.#typedName.trim() || this.#freeName;
    const isEnabled = this.#rows !== undefined && !this.#connection.isElsewhere;
    const oninput = (/** @type {Event} */ event) => {
      this.#typedName = valueOf(event);
      this.draw();
    };
    return h('div', { class: 'group' },
      this.#presses.draw({ id: 'group-create', label: groupLabels.create, isEnabled, run: () => this.#create(name) }, next),
      h('input', {
        id: 'group-name', 'aria-label': 'New group’s name', maxlength: longestName, placeholder: this.#freeName, value: this.#typedName,
        oninput,
      }));
  }

  /** @param {string} name */
  async #create(name) {
    if (this.#rows?.some(row => row.name === name && tenantOf(row) === demoTenant)) {
      this.#error = `The group ${name} exists already. Choose another name.`;
      return;
    }
    await this.#send(groupLabels.create, undefined, async () => {
      const reply = await createGroup(name);
      if (reply.outcome !== 'done') return reply;
      this.#typedName = '';
      location.hash = groupFragment(`${demoTenant}/${reply.body.group.id}`);
      return reply;
    });
  }

  /** @param {string} label @param {GroupRow | undefined} row @param {() => Promise<Reply>} send */
  async #send(label, row, send) {
    if (!isConfirmed(this.#source.model, row ? `${label}: ${tenantOf(row)}/${row.name}` : label)) return;
    const reply = await send();
    // The group's history records such a rejection, and the caption explains it.
    const isExplained = reply.outcome === 'done' || reply.body.error?.type === 'CannotExecutePolicyError';
    const advice = reply.outcome === 'unknown' ? ' It may have been done, so check the list below.' : '';
    this.#error = isExplained ? '' : `${label} did not complete: ${reasonOf(reply)}.${advice}`;
    await this.#list();
    await this.#refresh();
  }
}

/** @param {GroupRow} row @param {GroupWatch} watch */
function drawGroup({ name, least, most }, { servers, desired, isFromCloud }) {
  const running = servers.filter(({ status }) => status === 'ACTIVE').length;
  const source = isFromCloud ? 'read from the cloud' : 'as the autoscaler last saw them';
  return [
    h('div', { class: 'fleet-head' },
      h('h2', {}, h('strong', { id: 'group-running' }, String(running)), ' of ', h('strong', { id: 'group-desired' }, String(desired)),
        ` desired servers run in ${shorten(name, 24)}`),
      h('span', { class: 'quiet' }, `min ${least}, max ${most}; ${source}`)),
    ...drawServers(servers, desired - servers.length),
  ];
}
