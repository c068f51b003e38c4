import { colour, keyed, setText, svg } from './dom.js';
import { byName, isSilent } from './model.js';

// The cluster as a ring: nodes, the links between them, shards as beads on their owners, and what travels.

const [width, height] = [1000, 660];
/** Of more nodes only the links are drawn that are not whole. */
const mostWithLinks = 12;
const fullRadius = 62;
const beadsPerRow = 13;
const beadsShown = 3 * beadsPerRow;
const mostPulses = 40;
const still = matchMedia('(prefers-reduced-motion: reduce)');

/** Each state has a shape as well as a colour and a word. */
const shapes = {
  circle: radius => `M${-radius} 0a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`,
  diamond: radius => `M0 ${-radius * 1.15}L${radius * 1.15} 0L0 ${radius * 1.15}L${-radius * 1.15} 0z`,
  square: radius => `M${-radius * 0.9} ${-radius * 0.9}h${radius * 1.8}v${radius * 1.8}h${-radius * 1.8}z`,
};
const looks = {
  up: ['circle', 'good'], joining: ['circle', 'warn'], weaklyup: ['circle', 'warn'], leaving: ['circle', 'warn'], exiting: ['circle', 'warn'],
  paused: ['diamond', 'warn'], unreachable: ['diamond', 'bad'], unknown: ['diamond', 'warn'], down: ['square', 'bad'], gone: ['square', 'bad'], dead: ['square', 'bad'],
};

export class Ring {
  #model;
  #choose;
  #layers;
  #at = new Map();
  #radius = fullRadius;
  #heardAt = new Map();

  /**
   * @param place where it is drawn
   * @param model what is known of the cluster
   * @param choose called with { node } or { from, to } when a node or a link is chosen, and with { cut: true } beside it when a line was drawn;
   * null for a diagram without controls
   */
  constructor(place, model, choose) {
    this.#model = model;
    this.#choose = choose;
    const layer = name => svg('g', { class: name });
    this.#layers = { links: layer('links'), drawn: layer('drawn'), beads: layer('beads'), nodes: layer('nodes'), pulses: layer('pulses') };
    const picture = svg('svg', { viewBox: `0 0 ${width} ${height}`, role: 'group', 'aria-label': 'Nodes and the links between them' },
      ...Object.values(this.#layers));
    place.append(picture);
    if (choose) this.#followLines(picture);
  }

  draw() {
    const nodes = [...this.#model.nodes.values()];
    this.#place(nodes.map(node => node.name));
    this.#drawLinks(nodes);
    this.#drawNodes(nodes);
    this.#drawBeads(nodes);
    this.#drawHeartbeats(nodes);
    for (const event of this.#model.takeFresh()) this.#follow(event);
  }

  #place(names) {
    const few = names.length <= mostWithLinks;
    this.#radius = few ? fullRadius : Math.max(6, 330 / names.length);
    this.#at = new Map(names.map((name, i) => {
      const angle = (i / Math.max(names.length, 1) - 0.25) * 2 * Math.PI;
      const [x, y] = few ? [360, 225] : [440, 285];
      return [name, { x: width / 2 + x * Math.cos(angle), y: height / 2 + 10 + y * Math.sin(angle), angle }];
    }));
  }

  #drawLinks(nodes) {
    const states = new Map();
    const few = nodes.length <= mostWithLinks;
    for (const [i, a] of nodes.entries()) {
      for (const b of nodes.slice(i + 1)) {
        const state = linkState(this.#model, a, b);
        if (few || state.look !== 'whole') states.set(`${a.name}~${b.name}`, state);
      }
    }
    keyed(this.#layers.links, [...states.keys()], key => this.#makeLink(...key.split('~')), (link, key) => {
      const [from, to] = key.split('~');
      const [a, b] = [this.#at.get(from), this.#at.get(to)];
      const { look, word } = states.get(key);
      const [wide, line, label] = link.children;
      for (const drawn of [wide, line]) {
        for (const [name, value] of Object.entries({ x1: a.x, y1: a.y, x2: b.x, y2: b.y })) set(drawn, name, value.toFixed(0));
      }
      set(link, 'data-look', look);
      set(link, 'aria-label', `Link ${from} – ${to}: ${word || 'healthy'}`);
      // Beside the middle, where all links of a ring would meet.
      set(label, 'x', (a.x * 0.6 + b.x * 0.4).toFixed(0));
      set(label, 'y', (a.y * 0.6 + b.y * 0.4 - 6).toFixed(0));
      setText(label, few ? word : '');
    });
  }

  #makeLink(from, to) {
    const link = svg('g', { class: 'wire', role: 'img' }, svg('line', { class: 'reach' }), svg('line', { class: 'line' }), svg('text'));
    if (this.#choose) whenChosen(link, () => this.#choose({ from, to }));
    return link;
  }

  #drawNodes(nodes) {
    const few = nodes.length <= mostWithLinks;
    const labels = shortNames(nodes.map(node => node.name));
    keyed(this.#layers.nodes, nodes.map(node => node.name), name => this.#makeNode(name), (drawn, name) => {
      const node = this.#model.nodes.get(name);
      const { x, y } = this.#at.get(name);
      const state = node.process === 'paused' ? 'paused' : node.process === 'ended' ? 'dead' : node.state;
      const [shape, look] = looks[state] ?? looks.unknown;
      const [body, title, word, more] = drawn.children;
      set(drawn, 'transform', `translate(${x.toFixed(0)} ${y.toFixed(0)})`);
      set(drawn, 'data-state', state);
      set(drawn, 'data-look', look);
      set(body, 'd', shapes[shape](this.#radius));
      const shards = isSilent(node) ? '?' : this.#model.shardsOf(name).length;
      const clock = this.#model.clocks.get(name);
      const label = labels[nodes.indexOf(node)];
      setText(title, few || look !== 'good' ? label : '');
      title.style.fontSize = label.length > 5 ? `${Math.max(11, 170 / label.length)}px` : '';
      setText(word, few ? state : '');
      setText(more, few ? (clock ? `clock ${clock}` : `${shards} shards`) : '');
      set(drawn, 'aria-label', `${name} ${state}, ${shards} shards${clock ? `, clock wrong by ${clock}` : ''}`);
    });
  }

  #makeNode(name) {
    const node = svg('g', { class: 'node', role: 'img', 'data-node': name },
      svg('path'), svg('text', { class: 'name', y: -14 }), ' ', svg('text', { class: 'word', y: 10 }), ' ', svg('text', { class: 'more', y: 32 }));
    node.firstChild.style.fill = colour(this.#model.colourOf(name));
    if (this.#choose) whenChosen(node, () => this.#choose({ node: name }));
    return node;
  }

  /** Beads sit around their owner and travel to the next one. */
  #drawBeads(nodes) {
    const at = new Map();
    if (nodes.length <= mostWithLinks) {
      for (const { name } of nodes) {
        const { x, y, angle } = this.#at.get(name);
        const shards = this.#model.shardsOf(name);
        // All or none: a part of them would contradict the count on the node.
        const beads = shards.length <= beadsShown ? shards : [];
        beads.forEach((shard, i) => {
          const turn = angle + (i % beadsPerRow - (Math.min(beads.length, beadsPerRow) - 1) / 2) * 0.21;
          const distance = this.#radius + 16 + 15 * Math.floor(i / beadsPerRow);
          at.set(shard, { x: x + distance * Math.cos(turn), y: y + distance * Math.sin(turn), name });
        });
      }
    }
    keyed(this.#layers.beads, [...at.keys()].sort(byName), () => svg('circle', { r: 6, class: 'bead' }), (bead, shard) => {
      const { x, y, name } = at.get(shard);
      bead.style.transform = `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;
      bead.style.fill = colour(this.#model.colourOf(name));
    });
  }

  /** A heartbeat came since the last look where the time since the last one is shorter than before. */
  #drawHeartbeats(nodes) {
    if (nodes.length > mostWithLinks) return;
    for (const node of nodes) {
      if (!node.fresh || this.#heardAt.get(node.name) === node.reportedAt) continue;
      this.#heardAt.set(node.name, node.reportedAt);
      for (const [name, peer] of node.peers) {
        if (peer.isAvailable && peer.sinceLastHeartbeatMs < 1000) this.#pulse(name, node.name, 'heartbeat');
      }
    }
  }

  /** What an event shows on the way. */
  #follow(event) {
    const { kind, node, subject, from, to } = event;
    if (kind === 'register-chosen') {
      for (const replica of this.#model.replicas) this.#pulse(node, replica, 'question');
      this.#flash(node);
    } else if (kind === 'crash-refused' || kind === 'crash-vetoed') {
      this.#pulse(from ?? node, subject, 'vote');
    } else if (this.#at.has(from) && this.#at.has(to)) {
      this.#pulse(from, to, 'message');
    } else if (this.#at.has(from) || this.#at.has(to)) {
      this.#pulse(from ?? node, to ?? node, 'message');
    }
  }

  #pulse(from, to, look) {
    const [a, b] = [this.#at.get(from), this.#at.get(to)];
    if (still.matches || document.hidden || document.body.dataset.shows !== 'cluster' || !a || !b || a === b || this.#layers.pulses.children.length >= mostPulses) return;
    const dot = svg('circle', { r: look === 'heartbeat' ? 3 : 7, class: `pulse ${look}` });
    this.#layers.pulses.append(dot);
    // From rim to rim, so that names stay readable.
    const rim = this.#radius / Math.hypot(b.x - a.x, b.y - a.y);
    const way = [rim, 1 - rim].map(part => ({ transform: `translate(${a.x + (b.x - a.x) * part}px, ${a.y + (b.y - a.y) * part}px)` }));
    dot.animate(way, { duration: 700, easing: 'ease-in-out' }).onfinish = () => dot.remove();
  }

  #flash(name) {
    const node = this.#layers.nodes.keyedChildren?.get(name);
    if (!still.matches) node?.firstChild.animate([{ strokeWidth: '8px' }, { strokeWidth: '3px' }], { duration: 600 });
  }

  /** A line drawn from one node to another cuts their link. */
  #followLines(picture) {
    let line = null;
    let from = '';
    const nodeAt = event => document.elementFromPoint(event.clientX, event.clientY)?.closest?.('.node')?.dataset.node;
    const pointOf = event => new DOMPoint(event.clientX, event.clientY).matrixTransform(picture.getScreenCTM().inverse());
    picture.addEventListener('pointerdown', event => { from = nodeAt(event) ?? ''; });
    picture.addEventListener('pointermove', event => {
      if (!from || event.buttons === 0) return;
      const { x, y } = this.#at.get(from);
      const end = pointOf(event);
      if (!line) this.#layers.drawn.append(line = svg('line'));
      for (const [name, value] of Object.entries({ x1: x, y1: y, x2: end.x, y2: end.y })) line.setAttribute(name, value);
    });
    for (const end of ['pointerup', 'pointercancel', 'pointerleave']) {
      picture.addEventListener(end, event => {
        const to = nodeAt(event);
        if (end === 'pointerup' && from && to && to !== from) this.#choose({ from, to, cut: true });
        line?.remove();
        [line, from] = [null, ''];
      });
    }
  }
}

/** How a link is: what was done to it comes before what the nodes have noticed. */
export function linkState(model, a, b) {
  const [there, back] = [model.rules.get(`${a.name}>${b.name}`), model.rules.get(`${b.name}>${a.name}`)];
  if (there === 'cut' && back === 'cut') return { look: 'cut', word: 'cut' };
  if (there === 'cut' || back === 'cut') return { look: 'cut', word: there === 'cut' ? `${a.name} ✕→ ${b.name}` : `${b.name} ✕→ ${a.name}` };
  if (there || back) return { look: 'slow', word: there ?? back };
  if ([a, b].some(node => node.process === 'ended' || node.state === 'gone')) return { look: 'silent', word: '' };
  if (!a.fresh && !b.fresh) return { look: 'doubt', word: 'unknown' };
  const sights = [a.fresh && a.peers.get(b.name), b.fresh && b.peers.get(a.name)].filter(Boolean);
  if (sights.some(peer => !peer.isAvailable)) return { look: 'silent', word: 'no heartbeat' };
  const phi = Math.max(0, ...sights.map(peer => (typeof peer.phi === 'number' ? peer.phi : 0)));
  return phi >= 1 ? { look: 'doubt', word: `phi ${phi.toFixed(1)}` } : { look: 'whole', word: '' };
}

/** Shortens host:port to the part that tells the members apart: the first label of the host, the port, or both. */
function shortNames(names) {
  const parts = names.map(name => /^(.*):(\d+)$/.exec(name));
  if (parts.includes(null)) return names;
  const hosts = parts.map(([, host]) => (/^[\d.]+$/.test(host) ? host : host.split('.')[0]));
  const ports = parts.map(([, , port]) => `:${port}`);
  return [hosts, ports, hosts.map((host, i) => host + ports[i])].find(labels => new Set(labels).size === names.length) ?? names;
}

function whenChosen(target, act) {
  target.setAttribute('role', 'button');
  target.setAttribute('tabindex', 0);
  target.addEventListener('click', act);
  target.addEventListener('keydown', event => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    act();
  });
}

function set(target, name, value) {
  if (target.getAttribute(name) !== value) target.setAttribute(name, value);
}
