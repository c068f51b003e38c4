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
  #draft;
  #post;

  /**
   * @param {Draft} draft
   * @param {(edit: Splice & { revision: string }) => Promise<Response>} post
   */
  constructor(draft, post) {
    this.#draft = draft;
    this.#post = post;
  }

  /** Why the draft is not being saved, or ''. */
  get error() { return !this.#draft.isSaved && this.#failure.revision === this.#draft.revision ? this.#failure.message : ''; }

  async send() {
    if (this.error && this.#rejected === this.#draft.text) return;
    const edit = this.#draft.next();
    if (!edit || edit === this.#posting || edit.outcome === 'accepted') return;
    [this.#posting, this.#rejected] = [edit, null];
    const text = this.#draft.text;
    const { status, outcome, error = `The node answered with status ${status}` } = await this.#replyTo(edit);
    // The node may have the edit only in memory, even if its stream shows it.
    if (outcome === 'unknown') this.#draft.doubt(edit);
    // The stream can overtake the reply.
    if (edit.revision !== this.#draft.revision) return;
    this.#posting = null;
    if (outcome === 'accepted') edit.outcome = outcome;
    const message = status === 200 || outcome === 'stale' ? '' : error.replace(/\.?$/, '.') + (status === 413 ? wayOut : '');
    this.#failure = { revision: edit.revision, message };
    if (status === 400 || status === 413) {
      this.#draft.withdraw();
      this.#rejected = text;
    }
  }

  /**
   * @param {Edit} edit
   * @returns {Promise<{ status: number, outcome?: string, error?: string }>}
   */
  async #replyTo({ revision, splice }) {
    let status = 0;
    try {
      const reply = await this.#post({ revision, ...splice });
      status = reply.status;
      return { ...await reply.json(), status };
    } catch {
      // A proxy's error page has a status, but is not JSON.
      return status ? { status } : { status, error: 'The node does not answer. The edit will be sent again.' };
    }
  }
}
