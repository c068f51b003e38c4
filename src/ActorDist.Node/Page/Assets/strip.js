import { setText } from './dom.js';

const seconds = 30;
const [left, lane, size] = [44, 20, 5];
const interval = 100;
const words = { ok: 'answered', refused: 'rejected', unknown: 'without a reply', missed: 'stale reads' };

/** Operations as they come, a lane a node: newest on the right, each outcome a sign of its own. */
export class Strip {
  #canvas;
  #count;
  #model;
  #operations = [];
  #counts = { ok: 0, refused: 0, unknown: 0, missed: 0 };
  #drawnAt = 0;
  #drawnEmpty = null;

  constructor(canvas, count, model) { [this.#canvas, this.#count, this.#model] = [canvas, count, model]; }

  /** An operation: node, kind (read or write), outcome (ok, refused or unknown), at (Unix milliseconds), and whether it missed an acknowledged write. */
  take(operation) {
    this.#operations.push(operation);
    this.#counts[operation.outcome]++;
    if (operation.missed) this.#counts.missed++;
  }

  draw() {
    const now = Date.now();
    if (now - this.#drawnAt < interval) return;
    this.#drawnAt = now;
    this.#operations = this.#operations.filter(({ at }) => now - at < seconds * 1000);
    const nodes = [...this.#model.nodes.keys()].slice(0, 12);
    const canvas = this.#canvas;
    const [width, height] = [canvas.clientWidth || 400, nodes.length * lane + 4];
    const scale = devicePixelRatio || 1;
    const style = getComputedStyle(canvas);
    const empty = this.#operations.length === 0 ? JSON.stringify([nodes, width, scale, style.color, this.#counts]) : null;
    if (empty !== null && empty === this.#drawnEmpty) return;
    this.#drawnEmpty = empty;
    if (canvas.width !== Math.round(width * scale) || canvas.height !== Math.round(height * scale)) {
      [canvas.width, canvas.height, canvas.style.height] = [Math.round(width * scale), Math.round(height * scale), `${height}px`];
    }
    const paint = canvas.getContext('2d');
    const of = name => style.getPropertyValue(name);
    paint.setTransform(scale, 0, 0, scale, 0, 0);
    paint.clearRect(0, 0, width, height);
    paint.font = '12px system-ui';
    for (const [i, name] of nodes.entries()) {
      const y = i * lane + lane / 2;
      paint.fillStyle = style.color;
      paint.fillText(name, 2, y + 4);
      paint.strokeStyle = of('--line');
      line(paint, left, y, width, y);
    }
    for (const operation of this.#operations) {
      const i = nodes.indexOf(operation.node);
      if (i < 0) continue;
      const x = width - 6 - (now - operation.at) / (seconds * 1000) * (width - left - 12);
      sign(paint, x, i * lane + lane / 2, operation, of);
    }
    setText(this.#count, Object.entries(this.#counts).filter(([, count]) => count > 0).map(([name, count]) => `${count} ${words[name]}`).join(', '));
  }
}

function sign(paint, x, y, { kind, outcome, missed }, of) {
  paint.strokeStyle = paint.fillStyle = of(outcome === 'refused' ? '--bad' : outcome === 'unknown' || missed ? '--warn' : '--accent');
  paint.lineWidth = 2;
  if (outcome === 'refused') {
    line(paint, x - size, y - size, x + size, y + size);
    line(paint, x - size, y + size, x + size, y - size);
  } else if (outcome === 'unknown') {
    paint.fillText('?', x - 3, y + 4);
  } else if (missed) {
    paint.beginPath();
    paint.moveTo(x, y - size - 1);
    paint.lineTo(x + size + 1, y + size);
    paint.lineTo(x - size - 1, y + size);
    paint.fill();
  } else {
    paint.beginPath();
    paint.arc(x, y, size - 1, 0, 2 * Math.PI);
    if (kind === 'write') paint.fill(); else paint.stroke();
  }
  paint.lineWidth = 1;
}

function line(paint, x1, y1, x2, y2) {
  paint.beginPath();
  paint.moveTo(x1, y1);
  paint.lineTo(x2, y2);
  paint.stroke();
}
