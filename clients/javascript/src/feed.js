import { pause } from './api.js';
import { checkedOptions } from './arguments.js';
import { transferRecord } from './submit.js';

const POLL_MS = 200;

/** @param {any} page */
const isPage = (page) => Array.isArray(page.changes) && typeof page.cursor === 'string' && typeof page.more === 'boolean';

/**
 * Settled transfers and expired holds, in settlement order and without gaps. Iterating again continues at `cursor`. A change
 * counts as handled when the loop asks for the next, so the one at which a loop threw or left is delivered again.
 */
export class ChangeFeed {
  #api;
  #follow;
  #signal;

  /**
   * @param {import('./api.js').Api} api
   * @param {{after?: string, follow?: boolean, signal?: AbortSignal}} options
   */
  constructor(api, options) {
    const { after = 'start', follow = false, signal } = checkedOptions(options, ['after', 'follow', 'signal']);
    this.#api = api;
    this.#follow = follow;
    this.#signal = signal;
    /** The position after the last handled change. It also advances past records that the caller may not see. */
    this.cursor = after;
  }

  /** @returns {AsyncGenerator<import('./types.js').Change, void>} */
  async *[Symbol.asyncIterator]() {
    while (!this.#signal?.aborted) {
      const page = await this.#api.get('/v1/changes', { after: this.cursor }, isPage);
      for (const change of page.changes) {
        yield transferRecord(change);
        this.cursor = change.cursor;
      }
      this.cursor = page.cursor;
      if (page.more) continue;
      if (!this.#follow) return;
      await pause(POLL_MS);
    }
  }
}
