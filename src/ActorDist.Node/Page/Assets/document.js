import { request } from './access.js';
import { changesOf, difference } from './changes.js';
import { Connection } from './connection.js';
import { DocumentFeed } from './documentfeed.js';
import { byId, setText } from './dom.js';
import { Draft } from './draft.js';
import { Majority } from './majority.js';
import { Outbox } from './outbox.js';
import { TextBox } from './textbox.js';
import { Writers, startOwnName } from './writers.js';

const cursorPause = 500;
const freshReport = 3000;
const retryInterval = 1000;
const postTimeout = 20_000;

const name = new URLSearchParams(location.search).get('name') ?? '';
document.body.classList.toggle('framed', window.top !== window);
if (name) open(); else ask();

function ask() {
  setText(byId('connection'), 'Which document?');
  byId('name-form').hidden = false;
  byId('name-form').onsubmit = submit => {
    submit.preventDefault();
    location.search = new URLSearchParams({ name: byId('document-name').value });
  };
}

function open() {
  const area = byId('text');
  const path = `/v1/documents/${encodeURIComponent(name)}`;
  const session = [...crypto.getRandomValues(new Uint8Array(12))].map(byte => byte.toString(16).padStart(2, '0')).join('');
  const draft = new Draft();
  const writers = new Writers(session);
  const nameOf = startOwnName(() => tellCursor());
  const box = new TextBox(area, draft, send);
  // The last revision received from this page's node. The draft lags behind it while an input method is composing.
  let after = '';
  const seen = () => (connection.isElsewhere ? {} : { after });
  const feed = new DocumentFeed(path, session, nameOf, seen, message => {
    const { isElsewhere } = connection;
    if (message.ids && !isElsewhere) after = message.revision;
    box.whenIdle(() => take(message, isElsewhere));
  });
  // Creating a CRDT that exists changes nothing, but writes its state at the level.
  const majority = new Majority(() =>
    request(`/v1/crdts/text/${encodeURIComponent(name)}?w=majority`, { method: 'PUT', signal: AbortSignal.timeout(postTimeout) }));
  const outbox = new Outbox(draft, edit => post('edits?w=local', { ...edit, session, cursor: area.selectionStart }), () => {
    majority.noteStored();
    box.whenIdle(refresh);
  });
  const doors = {
    nodes: new Map(),
    takeOverview(overview) {
      doors.doors = new Map(overview.doors.map(door => [door.node, door.http]));
      doors.nodes = new Map(overview.nodes.map(({ report, ageMs }) => [report.node, { state: ageMs < freshReport ? 'up' : 'unknown' }]));
      // Reopens a stream that a network change has broken without closing it.
      return connection.isSilent;
    },
  };
  const connection = new Connection(doors, feed, (state, sentence) => {
    const status = byId('connection');
    status.dataset.state = state;
    setText(status, sentence);
    if (state === 'lost') isListening = false;
    show();
  });
  // Another node may lack edits that this page's node has saved, so it is followed with a read-only copy of the draft.
  let visible = draft;
  let isListening = false;
  let isDeleted = false;
  let present = [];
  let toldCursor = -1;

  document.title = `${name} – ActorDist`;
  setText(byId('title'), name);
  setText(byId('object'), `text/${name}`);
  byId('editor').hidden = false;
  window.addEventListener('beforeunload', event => { if (!draft.isSaved) event.preventDefault(); });
  setInterval(send, retryInterval);
  followCursor();
  connection.start();

  function take(message, isElsewhere) {
    isListening = !isElsewhere;
    const next = !isElsewhere ? draft : message.text === undefined ? visible : draft.fork();
    let changes;
    if (message.present) present = message.present;
    else if (message.deleted) isDeleted = true;
    else if (message.splices) changes = next.takeChange(message);
    else {
      changes = next.takeText(message);
      toldCursor = -1;
      // An earlier page may have left edits that only this node has.
      if (message.text && !isElsewhere) majority.noteStored();
    }
    if (next !== visible) changes = changesOf(visible.text, [difference(visible.text, next.text)]);
    visible = next;
    if (changes) box.show(visible.text, changes);
    writers.draw(present, visible.text);
    send();
  }

  function refresh() {
    const changes = draft.refresh();
    if (visible === draft) box.show(draft.text, changes);
    send();
  }

  function isEditable() { return draft.revision !== '' && !isDeleted && visible === draft; }

  function isConnected() { return isEditable() && isListening; }

  function send() {
    if (isConnected()) outbox.send().then(show);
    if (isConnected() && draft.isSaved) majority.confirm().then(show);
    show();
  }

  function saveState() {
    if (isDeleted) return ['failed', 'Not saved.'];
    if (!visible.revision) return ['opening', 'Opening …'];
    if (draft.isSaved && majority.hasAll) return ['kept', 'Saved.'];
    if (!isConnected()) return ['unsent', 'Not saved yet. Keep this page open until its node answers again.'];
    if (draft.isSaved && majority.isMissing) return ['local', 'On this node only, until a majority of the replicas answers.'];
    return outbox.error ? ['failed', 'Not saved.'] : ['unsent', 'Saving …'];
  }

  function show() {
    area.readOnly = !isEditable();
    const [state, sentence] = saveState();
    byId('kept').dataset.state = state;
    setText(byId('kept'), sentence);
    setText(byId('refused'), isDeleted ? 'The document was deleted.' : outbox.error);
    const link = byId('elsewhere');
    link.hidden = !connection.isElsewhere;
    link.href = `${connection.base}/document?${new URLSearchParams({ name })}`;
    setText(link, `Continue editing on ${connection.node}`);
  }

  function followCursor() {
    let timer = 0;
    document.addEventListener('selectionchange', () => {
      timer ||= setTimeout(() => {
        timer = 0;
        if (area.selectionStart !== toldCursor) tellCursor();
      }, cursorPause);
    });
  }

  async function tellCursor() {
    if (!isConnected()) return;
    toldCursor = area.selectionStart;
    // Who is not told now is told at the next move.
    await post('cursors', { session, name: nameOf(), index: toldCursor }).catch(() => null);
  }

  function post(what, body) {
    return request(`${path}/${what}`, {
      method: 'POST',
      signal: AbortSignal.timeout(postTimeout),
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    });
  }
}
