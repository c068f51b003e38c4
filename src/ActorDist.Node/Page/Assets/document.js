import { isSigningOut, request } from './access.js';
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
// The lab passes this path on to one node, so that two editors can be on different sides of a partition.
const through = new URLSearchParams(location.search).get('through') ?? '';
const pinned = /^\w[\w-]*$/.test(through) ? `${location.origin}/stage/nodes/${through}/http` : '';
document.body.classList.toggle('framed', window.top !== window);
// A framed editor has no button for the theme.
if (window.top !== window) followTheme();
if (name) open(); else ask();

function followTheme() {
  const root = parent.document.documentElement;
  const copy = () => { document.documentElement.dataset.theme = root.dataset.theme ?? ''; };
  new MutationObserver(copy).observe(root, { attributeFilter: ['data-theme'] });
  copy();
}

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
  // The last revision received. The draft lags behind it while an input method is composing. Another node answers it with its whole text.
  let after = '';
  const feed = new DocumentFeed(path, session, nameOf, () => ({ after }), message => {
    if (message.ids) after = message.revision;
    box.whenIdle(() => take(message));
  });
  // A node accepts edits only from a session whose stream is open.
  feed.onreopen = () => { isListening = false; };
  // Creating a CRDT that exists changes nothing, but writes its state at the level.
  const majority = new Majority(() => request(`${connection.base}/v1/crdts/text/${encodeURIComponent(name)}?w=majority`,
    { method: 'PUT', signal: AbortSignal.timeout(postTimeout) }));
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
    if (state === 'lost' || state === 'connecting') isListening = false;
    show();
  }, pinned);
  let isListening = false;
  let isDeleted = false;
  let present = [];
  let toldCursor = -1;

  document.title = `${name} – ActorDist`;
  setText(byId('title'), name);
  setText(byId('object'), `text/${name}`);
  byId('editor').hidden = false;
  window.addEventListener('beforeunload', event => { if (mayLoseTyping() && !isSigningOut) event.preventDefault(); });
  window.addEventListener('beforesignout', event => {
    if (mayLoseTyping() && !confirm('Some of your typing is not saved. Sign out and discard it?')) event.preventDefault();
  });
  setInterval(send, retryInterval);
  followCursor();
  connection.start();

  function take(message) {
    isListening = true;
    let changes;
    if (message.present) present = message.present;
    else if (message.deleted) isDeleted = true;
    else if (message.splices) changes = draft.takeChange(message);
    else {
      changes = draft.takeText(message);
      toldCursor = -1;
      // An earlier page may have left edits that only this node has.
      if (message.text) majority.noteStored();
    }
    if (changes) box.show(draft.text, changes);
    writers.draw(present, draft.text);
    send();
  }

  function refresh() {
    const changes = draft.refresh();
    box.show(draft.text, changes);
    send();
  }

  function isEditable() { return draft.revision !== '' && !isDeleted; }

  function mayLoseTyping() { return !draft.isSaved || (!majority.hasAll && !isConnected()); }

  function isConnected() { return isEditable() && isListening; }

  function send() {
    if (isConnected()) outbox.send().then(show);
    if (isConnected() && draft.isSaved) majority.confirm().then(show);
    show();
  }

  function saveState() {
    if (isDeleted) return ['failed', 'Not saved.'];
    if (!draft.revision) return ['opening', 'Opening …'];
    if (draft.isSaved && majority.hasAll) return ['kept', 'Saved.'];
    if (!isConnected()) return ['unsent', 'Not saved yet. Keep typing, and keep this page open until a node answers.'];
    if (draft.isSaved && majority.isMissing) return ['local', 'On this node only, until a majority of the replicas answers.'];
    return outbox.error ? ['failed', 'Not saved.'] : ['unsent', 'Saving …'];
  }

  function show() {
    area.readOnly = !isEditable();
    const [state, sentence] = saveState();
    byId('kept').dataset.state = state;
    setText(byId('kept'), sentence);
    setText(byId('refused'), isDeleted ? 'The document was deleted.' : outbox.error);
    byId('dashboard').href = connection.isElsewhere ? `${connection.base}/` : './';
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
    return request(`${connection.base}${path}/${what}`, {
      method: 'POST',
      signal: AbortSignal.timeout(postTimeout),
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    });
  }
}
