import { request } from './access.js';
import { byId, element, keyed, setText } from './dom.js';
import { oncePerPress } from './press.js';
import { whileShown } from './views.js';

const interval = 2000;
const looks = { active: 'good', converging: 'warn', paused: 'warn', error: 'bad', deleting: 'warn' };

/** The scaling groups: how many servers each wants and has. */
export function startGroups(connection) {
  whileShown(['autoscaling'], interval, show);

  async function show() {
    try {
      const answer = await connection.get('/cluster/groups');
      const body = await answer.json();
      if (!answer.ok) throw new Error(body.error);
      draw(body.groups, body.limit);
    } catch (error) {
      byId('groups').hidden = true;
      const reason = error.name === 'Error' ? error.message : 'The node did not answer in time.';
      setText(byId('groups-note'), `The groups are unknown. ${reason}`);
    }
  }

  function draw(groups, limit) {
    const all = new Map(groups.map(group => [group.group, group]));
    setText(byId('groups-note'), groups.length === 0 ? 'There are no groups. Create one: pbm autoscale create -t acme -n web --min 2'
      : groups.length === limit ? `The first ${limit} by name.` : '');
    byId('groups').hidden = groups.length === 0;
    keyed(byId('groups').tBodies[0], [...all.keys()], makeRow, (row, name) => {
      const group = all.get(name);
      const { cells } = row;
      row.dataset.status = group.status;
      setText(cells[0], group.name);
      setText(cells[2].firstChild, group.note ? `${group.status}: ${group.note}` : group.status);
      const look = group.note && group.status === 'active' ? 'warn' : looks[group.status];
      cells[2].firstChild.className = `state-${look ?? 'warn'}`;
      cells[2].title = group.error ?? '';
      setText(cells[3].firstChild, `${group.desired} (min ${group.least}, max ${group.most})`);
      setText(cells[4].lastChild, String(group.active));
      const bar = cells[4].firstChild;
      [bar.max, bar.value] = [Math.max(group.desired, group.active, 1), group.active];
      setText(cells[5], String(group.pending));
      setText(cells[6], String(group.leaving));
      cells[7].firstChild.disabled = connection.isElsewhere || group.status === 'paused';
    });
  }

  function makeRow(name) {
    return element('tr', {},
      element('th', { scope: 'row' }), element('td', { title: name }, name.split('/')[0]),
      element('td', {}, element('span')), element('td', {}, element('span')),
      element('td', {}, element('meter', { min: 0, ariaLabel: `Active servers of ${name}` }), ' ', element('span')),
      element('td'), element('td'),
      element('td', {}, element('button',
        { type: 'button', ariaLabel: `Converge ${name}`, onclick: oncePerPress(() => converge(name)) }, 'Converge')));
  }

  async function converge(name) {
    const result = byId('group-result');
    const [tenant, group] = name.split('/');
    try {
      const answer = await request(`/v1.0/${encodeURIComponent(tenant)}/groups/${group}/converge`, {
        method: 'POST',
      });
      result.textContent = answer.ok ? `Reconciliation of ${name} was requested. The table shows its result.`
        : (await answer.json()).error?.message ?? `The node answered ${answer.status}.`;
    } catch {
      result.textContent = 'No reply. It is safe to try again.';
    }
  }
}
