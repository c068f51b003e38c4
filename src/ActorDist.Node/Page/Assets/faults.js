import { request } from './access.js';
import { byId, element, setText } from './dom.js';

const interval = 1000;

/** What is broken, and the switches to break it: a node or a link is chosen in the picture or in the lists, and something is done to it. */
export class Faults {
  #model;
  #connection;
  #node = byId('fault-node');
  #ends = [byId('fault-from'), byId('fault-to')];

  constructor(model, connection) {
    [this.#model, this.#connection] = [model, connection];
    const [from, to] = this.#ends;
    const node = this.#node;
    const link = () => ({ from: from.value, to: to.value, oneWay: byId('fault-one-way').checked });
    const way = () => `the link from ${from.value} to ${to.value}${byId('fault-one-way').checked ? '' : ' and back'}`;
    const on = (name, question, method, route, body) => {
      byId(`fault-${name}`).onclick = () => this.#change(method, route, body?.() ?? null, question());
    };
    on('isolate', () => `Isolate ${node.value} from all others?`, 'POST', '', () => ({ shape: 'isolate', nodes: [node.value] }));
    on('pause', () => `Pause ${node.value} for 5 s?`, 'POST', '/process', () => ({ node: node.value, fault: 'pause', for: '5s' }));
    on('kill', () => `Kill the process of ${node.value}? It will not restart by itself.`, 'POST', '/process', () => ({ node: node.value, fault: 'kill' }));
    on('late', () => `Set the clock of ${node.value} back by 5 s?`, 'PUT', '/clock', () => ({ node: node.value, skew: '-5s' }));
    on('right', () => `Reset the clock of ${node.value}?`, 'PUT', '/clock', () => ({ node: node.value, skew: '0s' }));
    on('cut', () => `Cut ${way()}?`, 'POST', '', () => ({ shape: 'cut', ...link() }));
    on('slow', () => `Slow ${way()} by 300 ms?`, 'POST', '', () => ({ shape: 'slow', ...link(), delay: '300ms' }));
    on('mend', () => `Heal ${way()}?`, 'POST', '', () => ({ shape: 'mend', ...link() }));
    on('heal', () => 'Heal all links?', 'DELETE', '');
    byId('fault-start').onclick = () => this.#start();
    this.#poll();
  }

  /** Takes what was chosen in the picture; a line that was drawn there cuts. */
  choose({ node, from, to, cut }) {
    // What was chosen may have come into the picture just now; a list that lacks it would go on with another node.
    this.#list();
    if (node) {
      this.#node.value = node;
      this.#node.focus();
    } else {
      [this.#ends[0].value, this.#ends[1].value] = [from, to];
      if (cut) byId('fault-cut').click(); else byId('fault-cut').focus();
    }
  }

  async #poll() {
    for (;;) {
      const features = this.#model.features;
      const isHere = features?.includes('faults') ?? false;
      byId('faults-section').hidden = !isHere;
      byId('faults-off').hidden = !features || isHere;
      if (isHere && document.body.dataset.shows === 'cluster') await this.#show();
      await new Promise(done => setTimeout(done, interval));
    }
  }

  /** Puts the nodes of the picture into the lists; what is chosen there stays. */
  #list() {
    const names = [...this.#model.nodes.keys()].filter(name => this.#model.nodes.get(name).state !== 'gone' || this.#model.processes?.[name]);
    for (const select of [this.#node, ...this.#ends]) {
      if (names.join() === [...select.options].map(option => option.value).join()) continue;
      const chosen = select.value || names[select === this.#ends[1] ? 1 : 0];
      select.replaceChildren(...names.map(name => element('option', { value: name }, name)));
      if (names.includes(chosen)) select.value = chosen;
    }
  }

  async #show() {
    this.#list();
    for (const button of byId('faults-section').querySelectorAll('button')) button.disabled = this.#connection.isElsewhere;
    byId('fault-start').hidden = !this.#model.processes;
    try {
      const status = await (await this.#connection.get('/v1/faults')).json();
      this.#model.takeFaults(status.nodes ?? []);
      setText(byId('faults'), told(this.#model.rules));
    } catch {
      byId('faults').replaceChildren(element('p', {}, 'The node did not answer in time.'));
    }
  }

  /** On the stage nobody is asked whether he is sure. */
  async #change(method, route, body, question) {
    if (!this.#model.processes && !this.#model.features.includes('stage') && !confirm(question)) return;
    await this.#ask(`/v1/faults${route}`, {
      method,
      headers: body ? { 'Content-Type': 'application/json' } : {},
      body: body ? JSON.stringify(body) : undefined,
    });
  }

  /** A dead node can be started only by who started it first. */
  async #start() {
    const name = this.#node.value;
    setText(byId('fault-result'), `${name} starts …`);
    await this.#ask(`/stage/nodes/${name}/start`, { method: 'POST' });
  }

  async #ask(path, options) {
    const result = byId('fault-result');
    try {
      const answer = await request(path, options);
      const said = await answer.json();
      setText(result, answer.ok ? `Done: ${said.fault ?? path.split('/').at(-1)}.` : said.error ?? `Failed on some nodes: ${JSON.stringify(said.nodes)}`);
    } catch {
      setText(result, 'No reply. The outcome is unknown.');
    }
  }
}

/** What was done to links, each rule once: "cut: n1 – n5, n2 → n3". */
function told(rules) {
  const byRule = new Map();
  for (const [link, rule] of rules) {
    const [from, to] = link.split('>');
    const isBack = rules.get(`${to}>${from}`) === rule;
    if (isBack && from > to) continue;
    byRule.set(rule, [...byRule.get(rule) ?? [], `${from} ${isBack ? '–' : '→'} ${to}`]);
  }
  return byRule.size === 0 ? 'No link faults.' : [...byRule].map(([rule, links]) => `${rule}: ${links.join(', ')}`).join('; ');
}
