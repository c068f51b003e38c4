import { lookOf } from './history.js';
import { find, h, render } from './render.js';
import { durationOf } from './requests.js';
import { whileShown } from './views.js';

// Follows one request ID from owner to owner. The URL holds the ID, as in `#cluster/order-1`.

/** @typedef {import('./run.js').TrafficRequest} TrafficRequest */

const shownOwners = 5;
/** The traffic lists no more attempts of one request. */
const listedAttempts = 8;

export class Follower {
  id = '';
  /** @type {string | undefined} */
  shard;
  #answer = '';
  /** Kept here, because the traffic lists only recent requests. @type {TrafficRequest | undefined} */
  #sent;
  #source;

  /** @param {import('./source.js').Source} source @param {import('./connection.js').Connection} connection */
  constructor(source, connection) {
    this.#source = source;
    const field = /** @type {HTMLInputElement} */ (find('#follow-id'));
    const follow = (/** @type {string} */ id) => { location.hash = id ? `cluster/${encodeURIComponent(id)}` : 'cluster'; };
    const route = () => {
      const id = new URLSearchParams(`id=${/^#cluster\/(.*)/.exec(location.hash)?.[1] ?? ''}`).get('id') ?? '';
      [this.id, field.value, this.shard, this.#sent, this.#answer] = [id, id, undefined, undefined, 'Asking its owner …'];
    };
    find('#follow-form').onsubmit = event => {
      event.preventDefault();
      follow(field.value.trim());
    };
    find('#follow-slowest').onclick = () => follow(this.#suggest()?.id ?? '');
    addEventListener('hashchange', route);
    route();
    whileShown(['cluster'], 1500, () => this.#lookUp(connection));
  }

  /** @param {number} time */
  draw(time) {
    const requests = this.#source.traffic?.requests ?? [];
    this.#sent = requests.find(({ id }) => id === this.id) ?? this.#sent;
    find('#follow-slowest').hidden = requests.length === 0;
    const owners = this.shard ? this.#owners(this.shard, time) : [];
    const hasAnswer = time === Infinity && owners.at(-1) !== 'orphaned';
    render(find('#followed'), !this.id ? [] : [
      this.shard && h('p', { id: 'owners' }, h('b', {}, `Shard ${this.shard}: `), owners.join(' → ')),
      h('p', {}, this.#sent && describeAttempts(this.#sent, time), hasAnswer && this.#answer),
    ]);
  }

  /** The slowest request, preferably one that bypassed its owner, or whose owner got new shards while it waited. */
  #suggest() {
    const { traffic, history: { moves }, now } = this.#source;
    const ranked = (traffic?.requests ?? []).map(({ id, owner, bypassedOwner, sentAt, answeredAt }) => {
      const [start, end] = [Date.parse(sentAt), answeredAt ? Date.parse(answeredAt) : now];
      const moved = bypassedOwner || moves.some(move => move.to === owner && move.at > start && move.at <= end);
      return { id, took: end - start, moved };
    });
    return ranked.sort((a, b) => Number(b.moved) - Number(a.moved) || b.took - a.took).at(0);
  }

  /** @param {string} shard @param {number} time */
  #owners(shard, time) {
    const all = this.#source.history.frames.filter(frame => frame.at <= time && shard in frame.owners)
      .map(frame => (lookOf(frame, shard) === 'orphan' ? 'orphaned' : frame.owners[shard]));
    const earlier = this.#source.history.earlierMoves.filter(move => move.shard === shard).map(move => move.from);
    const owners = [...earlier, ...all].filter((owner, i, list) => owner !== list[i - 1]);
    return owners.length > shownOwners ? ['…', ...owners.slice(-shownOwners)] : owners;
  }

  /** @param {import('./connection.js').Connection} connection */
  async #lookUp(connection) {
    const { id } = this;
    if (!id) return;
    const { outcome, shard, owner, groupId, change, error } = await connection.get(`/v1/requests/${encodeURIComponent(id)}`)
      .then(reply => reply.json()).catch(() => ({ error: 'Its owner does not answer. A lookup waits for it, but a retry need not.' }));
    if (id !== this.id) return;
    this.shard = shard ?? this.shard;
    this.#answer = outcome === 'executed' ? `${owner} reports it executed: ${groupId} ${change > 0 ? '+' : ''}${change}.`
      : outcome === 'absent' ? 'No request with this ID has been executed.' : error ?? 'Its outcome is unknown.';
  }
}

/** @param {TrafficRequest} request @param {number} time */
function describeAttempts({ sentAt, answeredAt, owner, bypassedOwner, attempts }, time) {
  if (Date.parse(sentAt) > time) return 'Not sent yet. ';
  const count = attempts.filter(({ at }) => Date.parse(at) <= time).length;
  const sent = `Sent ${count > 1 ? `${count}${count < listedAttempts ? '' : ' or more'} times` : 'once'}`;
  if (!answeredAt || Date.parse(answeredAt) > time) return `${sent}, still waiting. `;
  const bypass = bypassedOwner ? ', bypassing the unavailable owner' : '';
  return `${sent}, answered${owner ? ` by ${owner}` : ''} after ${durationOf(Date.parse(answeredAt) - Date.parse(sentAt))}${bypass}. `;
}
