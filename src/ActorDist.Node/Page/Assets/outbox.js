/** @import { Splice } from './changes.js' */
/** @import { Draft, Edit } from './draft.js' */

const wayOut = ' Undo the edit, or delete some text first.';

/** Posts a draft's edits, one at a time. Call `send` after each change, and periodically to retry. */
export class Outbox {
  /** @type {Edit | null} */
  #posting = null;
  /** @type {string | null} The draft's text when the node rejected it. */
  #rejected = null;
  #failure = { revision: '', message: '' };
  #unanswered = 0;
  #draft;
  #post;
  #accepted;

  /**
   * @param {Draft} draft
   * @param {(edit: Splice & { revision: string, id?: string }) => Promise<Response>} post
   * @param {() => void} accepted Must call the draft's `refresh` once the text may change.
   */
  constructor(draft, post, accepted) {
    this.#draft = draft;
    this.#post = post;
    this.#accepted = accepted;
  }

  /** Why the draft is not being saved, or ''. */
  get error() { return !this.#draft.isSaved && this.#failure.revision === this.#draft.revision ? this.#failure.message : ''; }

  async send() {
    if (this.error && this.#rejected === this.#draft.text) return;
    const edit = this.#draft.next();
    if (!edit || edit === this.#posting || edit.storedAt) return;
    // The deletion's own reply usually confirms it.
    if (edit.confirms && this.#unanswered > 0) return;
    [this.#posting, this.#rejected] = [edit, null];
    const text = this.#draft.text;
    const { status, outcome, revision, error = `The node answered with status ${status}` } = await this.#replyTo(edit);
    if (outcome === 'accepted' && revision) {
      this.#failure = { revision: '', message: '' };
      this.#draft.accept(edit, revision);
      this.#accepted();
      return;
    }
    // The stream can overtake the reply.
    if (!this.#draft.isSending(edit)) return;
    this.#posting = null;
    const isIdUnusable = status === 409 && !outcome;
    const message = status === 200 || outcome === 'stale' ? '' : error.replace(/\.?$/, '.') + (status === 413 ? wayOut : '');
    this.#failure = { revision: this.#draft.revision, message };
    if (status === 400 || status === 413 || isIdUnusable) {
      this.#draft.withdraw();
      this.#rejected = isIdUnusable ? null : text;
    }
  }

  /**
   * @param {Edit} edit
   * @returns {Promise<{ status: number, outcome?: string, revision?: string, error?: string }>}
   */
  async #replyTo({ revision, splice, id }) {
    let status = 0;
    this.#unanswered++;
    try {
      const reply = await this.#post({ revision, ...splice, id });
      status = reply.status;
      return { ...await reply.json(), status };
    } catch {
      // A proxy's error page has a status, but is not JSON.
      return status ? { status } : { status, error: 'The node does not answer. The edit will be sent again.' };
    } finally {
      this.#unanswered--;
    }
  }
}
