// A list of the API that is read page by page. The rows loaded are always its beginning, without gaps.
import { remember } from './address.js';
import { get, scaled, withQuery } from './api.js';
import { count } from './format.js';

const FIRST_ROWS = 50;
const STEP_ROWS = 100;
const PAGE_ROWS_MAX = 1000;
const SHOWN_MAX = 5000;
const SAVED_MAX = 500_000;

/** A search ends its pages early, possibly empty. After so many of them, the reader decides whether to go on. */
const REQUESTS_STEP = 8;

export class Feed {
  /**
   * @param {import('./live.js').Page} page its parameter `rows` is the number of rows wanted
   * @param {string} path
   * @param {string} field the response's array
   * @param {(rows: object[]) => Promise<object[]>} [complete] adds to the rows what the table requires
   */
  constructor(page, path, field, complete = scaled) {
    Object.assign(this, { page, path, field, complete, query: {}, rows: [], cursor: null, requests: REQUESTS_STEP });
    this.wanted = Math.min(SHOWN_MAX, parseInt(page.parameters.get('rows'), 10) || FIRST_ROWS);
  }

  /**
   * Reads the list again from its beginning. A list that was loaded to its end leaves room for new rows.
   *
   * @param {Record<string, *>} [query]
   */
  async read(query = {}) {
    this.query = query;
    const wasWhole = this.cursor === null && this.rows.length > FIRST_ROWS;
    const wanted = wasWhole ? Math.min(SHOWN_MAX, this.wanted + STEP_ROWS) : this.wanted;
    const rows = [];
    let cursor = null;
    let requests = 0;
    do {
      const found = await this.next(cursor, Math.min(PAGE_ROWS_MAX, wanted - rows.length));
      rows.push(...found[this.field]);
      cursor = found.cursor;
    } while (cursor && rows.length < wanted && ++requests < this.requests && !this.page.signal.aborted);
    this.rows = await this.complete(rows);
    this.cursor = cursor;
  }

  next(cursor, limit) {
    return get(withQuery(this.path, { ...this.query, cursor, limit }));
  }

  /**
   * @param {string} label of the button that loads further rows
   * @returns {import('./table.js').TableOptions}
   */
  options(label) {
    const load = () => {
      this.wanted = Math.max(this.wanted, Math.min(SHOWN_MAX, this.rows.length + STEP_ROWS));
      this.requests += REQUESTS_STEP;
      remember({ rows: this.wanted });
      this.page.refresh();
    };
    const more = this.rows.length < SHOWN_MAX ? { label, load } : { label: 'Filter, or save the file, to see the others' };
    return { pageRows: SHOWN_MAX, more: this.cursor ? more : undefined, all: (progress) => this.all(progress) };
  }

  async all(progress) {
    const rows = [];
    let cursor = null;
    do {
      const found = await this.next(cursor, PAGE_ROWS_MAX);
      rows.push(...found[this.field]);
      cursor = found.cursor;
      progress(rows.length);
      if (rows.length > SAVED_MAX) {
        throw new Error(`The list has more than ${count(SAVED_MAX)} rows. Narrow the filter, or use tallystick export.`);
      }
    } while (cursor);
    return this.complete(rows);
  }
}
