import { readsNeedToken, request } from './access.js';

// A server may send comments only; they come every 5 seconds.
const silence = 12_000;

/**
 * A stream of a node, read as an EventSource reads it but over a WebSocket: a browser keeps six connections to a host for all of its tabs, and
 * streams would take them from the requests. Behind a proxy that blocks WebSockets it falls back to fetch, which can send the token.
 */
export class Stream {
  onmessage = null;
  onerror = null;
  #listeners = new Map();
  #lastEventId = '';
  #heardAt = performance.now();
  #source;
  #isClosed = false;

  constructor(url) {
    // A WebSocket cannot send the Authorization header. HTTP/2 has no connection limit to avoid.
    if (readsNeedToken || performance.getEntriesByType('navigation')[0]?.nextHopProtocol === 'h2') {
      this.#fallBack(url);
      return;
    }
    const socket = this.#source = new WebSocket(url.replace(/^http/, 'ws'));
    let isOpen = false;
    socket.onopen = () => { isOpen = true; };
    socket.onmessage = ({ data }) => this.#read(data);
    socket.onclose = () => {
      if (this.#isClosed) return;
      if (isOpen) this.#fail();
      else this.#fallBack(url);
    };
  }

  /** Whether the node was heard so lately that it lives. */
  get isAlive() { return !this.#isClosed && performance.now() - this.#heardAt < silence; }

  addEventListener(type, listener) { this.#listeners.set(type, listener); }

  close() {
    this.#isClosed = true;
    this.#source.close();
  }

  async #fallBack(url) {
    const abort = new AbortController();
    this.#source = { close: () => abort.abort() };
    try {
      const reply = await request(url, { signal: abort.signal, cache: 'no-store', headers: { Accept: 'text/event-stream' } });
      const reader = reply.body.pipeThrough(new TextDecoderStream()).getReader();
      for (let rest = '', chunk; reply.ok && !(chunk = await reader.read()).done;) {
        const messages = (rest + chunk.value).split('\n\n');
        rest = messages.pop();
        this.#read(messages.join('\n\n'));
      }
    } catch {
      // A broken stream is handled like one that ended.
    }
    if (!this.#isClosed) this.#fail();
  }

  #fail() {
    this.close();
    this.onerror?.();
  }

  /** Whole messages, as the HTML standard has them in section 9.2.6. */
  #read(text) {
    this.#heardAt = performance.now();
    for (const message of text.split('\n\n')) {
      let [type, data] = ['message', null];
      for (const line of message.split('\n')) {
        const value = line.slice(line.indexOf(': ') + 2);
        if (line.startsWith('id: ')) this.#lastEventId = value;
        else if (line.startsWith('event: ')) type = value;
        else if (line.startsWith('data: ')) data = data === null ? value : `${data}\n${value}`;
      }
      if (data !== null) this.#take(type, { data, lastEventId: this.#lastEventId });
    }
  }

  #take(type, message) {
    if (this.#isClosed) return;
    this.#heardAt = performance.now();
    if (type === 'message') this.onmessage?.(message);
    else this.#listeners.get(type)?.(message);
  }
}
