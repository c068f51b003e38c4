import { h } from './render.js';

// The table of all scaling groups.

/**
 * @typedef {{ group: string, name: string, least: number, most: number, desired: number, active: number, pending: number, leaving: number,
 *   status: string, error: string | null, note: string | null }} GroupRow
 */

const columns = ['Group', 'Tenant', 'State', 'Desired', 'Active', 'Building', 'Leaving'];
/** @type {Record<string, string>} */
const looks = { active: 'good', error: 'bad' };

/** @param {GroupRow} row */
export const tenantOf = ({ group }) => group.split('/')[0];

/** @param {string} key `TENANT/ID` */
export const groupFragment = key => `#autoscaling/${key.split('/').map(encodeURIComponent).join('/')}`;

/** @param {GroupRow[]} rows @param {string} [selected] */
export function drawGroupTable(rows, selected) {
  return [
    h('thead', {}, h('tr', {}, columns.map(title => h('th', { scope: 'col' }, title)))),
    h('tbody', {}, rows.map(row => drawRow(row, row.group === selected))),
  ];
}

/** @param {GroupRow} row @param {boolean} isSelected */
function drawRow(row, isSelected) {
  const { group, name, least, most, desired, active, pending, leaving, status, error, note } = row;
  const look = note && status === 'active' ? 'warn' : looks[status] ?? 'warn';
  const meter = h('meter', { min: 0, max: Math.max(desired, active, 1), value: active, 'aria-label': `Active servers of ${name}` });
  return h('tr', { 'data-status': status, 'aria-current': isSelected && 'true' },
    h('th', { scope: 'row' }, h('a', { href: groupFragment(group), onclick: () => scrollTo(0, 0) }, name)),
    h('td', { title: group }, tenantOf(row)),
    h('td', { title: error ?? false }, h('span', { class: `state-${look}` }, note ? `${status}: ${note}` : status)),
    h('td', {}, `${desired} (min ${least}, max ${most})`),
    h('td', {}, meter, ` ${active}`),
    h('td', {}, String(pending)),
    h('td', {}, String(leaving)));
}
