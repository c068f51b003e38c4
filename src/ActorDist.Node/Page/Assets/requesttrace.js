import { request } from './access.js';
import { oncePerPress } from './press.js';
import { find, h, render } from './render.js';
import { drawSequence } from './sequence.js';

// Follows one HTTP request through an application, and draws its messages.

/** @typedef {import('./sequence.js').Row & { isAkkas: boolean, contents?: string | null }} Step */
/** @typedef {{ entry: string, answer?: string, rows: Step[], gaps: string[], caveat: string }} Trace */

export class RequestFollower {
  #route = '';
  #contents = false;
  #status = '';
  #latest = 0;
  /** @type {Trace | undefined} */
  #trace;
  /** The inputs of the diagram, which is slow to repeat for a long trace. @type {unknown[]} */
  #drawn = [];
  #onChange;

  /** @param {() => void} onChange */
  constructor(onChange) { this.#onChange = onChange; }

  /** @param {string} node gets a request that this page sends @param {string} [defaultRoute] */
  drawForm(node, defaultRoute) {
    const fieldOf = (/** @type {Event} */ event) => /** @type {HTMLInputElement} */ (event.target);
    return h('div', { id: 'request-follower' },
      h('h2', {}, 'Follow one request'),
      h('form', {},
        h('input', {
          id: 'follow-route', value: this.#route, placeholder: defaultRoute ?? 'such as PUT /orders/{id}', 'aria-label': 'Route to follow',
          autocomplete: 'off', spellcheck: 'false', oninput: (/** @type {Event} */ event) => { this.#route = fieldOf(event).value; },
        }),
        h('button', { id: 'follow-send', type: 'submit', onclick: oncePerPress(() => this.#follow({ node })) }, `Send to ${node}`),
        h('button', {
          id: 'follow-next', type: 'button', onclick: oncePerPress(() => this.#follow({ next: true })),
          title: 'Follows the next request of any client whose method and path contain the text in the field.',
        }, 'Pick the next one'),
        h('label', {}, h('input', {
          id: 'follow-contents', type: 'checkbox', checked: this.#contents && 'checked',
          onchange: (/** @type {Event} */ event) => { this.#contents = fieldOf(event).checked; },
        }), ' with contents')),
      h('p', { id: 'follow-status', role: 'status' }, this.#status));
  }

  /** @param {boolean} showsAkka */
  drawTrace(showsAkka) {
    const trace = this.#trace;
    const place = find('#request-trace');
    place.hidden = !trace;
    const inputs = [trace, showsAkka, place.clientWidth];
    if (!trace || inputs.every((input, index) => input === this.#drawn[index])) return;
    this.#drawn = inputs;

    const steps = trace.rows.filter(row => showsAkka || !row.isAkkas);
    const rows = steps.map(row => ({ ...row, text: row.text.replace(' -> ', ' → ') }));
    const hidden = trace.rows.length - rows.length;
    render(place, [
      h('h2', {}, `The messages of one request to ${trace.entry}`),
      h('p', {}, h('samp', {}, trace.answer)),
      h('p', { class: 'unknown' }, trace.gaps.join(' ')),
      drawSequence(rows, Math.max(600, Math.min(1100, place.clientWidth - 40))),
      h('p', { class: 'quiet' }, 'A dot is a message within a node. ',
        hidden > 0 && `${hidden} of Akka’s own are hidden. `, trace.caveat),
      drawContents(rows.filter(row => row.contents)),
    ]);
  }

  /** @param {{ node?: string, next?: boolean }} choice */
  async #follow(choice) {
    const number = ++this.#latest;
    this.#status = choice.next ? 'Waiting for a request …' : 'Sending …';
    this.#onChange();
    const body = JSON.stringify({ ...choice, route: this.#route, contents: this.#contents });
    /** @type {Trace & { error?: string }} */
    const answer = await request('/lab/follow', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body })
      .then(reply => reply.json()).catch(() => ({ error: 'The lab did not reply. The request may have been sent.' }));
    if (number !== this.#latest) return;
    this.#status = answer.error ?? '';
    this.#trace = answer.error ? undefined : answer;
    this.#onChange();
    if (this.#trace) find('#request-trace').scrollIntoView();
  }
}

/** @param {Step[]} steps */
function drawContents(steps) {
  const rows = steps.map(({ from, to, text, contents }) =>
    h('tr', {}, h('td', {}, `${from} → ${to}`), h('td', {}, text), h('td', {}, h('samp', {}, contents))));
  return steps.length > 0 && h('table', { id: 'message-contents' },
    h('thead', {}, h('tr', {}, ['Path', 'Message', 'Contents'].map(title => h('th', { scope: 'col' }, title)))), h('tbody', {}, rows));
}
