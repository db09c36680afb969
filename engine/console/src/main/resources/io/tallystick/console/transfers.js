// Recent transfers, filtered by time, amount and code.
import { addressWith } from './address.js';
import { allLedgers, get, withQuery } from './api.js';
import { Feed } from './feed.js';
import { filterForm, isFiltered, mistakeOf, transferQuery } from './filter.js';
import { count } from './format.js';
import { TRANSFER_COLUMNS, described, isBookkeeping, recordKey } from './records.js';
import { h, heading, notice, table } from './view.js';

export const title = 'Transfers';
const LIVE_MS = 5000;

/** A filter may make the node scan its history. */
const FILTERED_MS = 60_000;

/** The codes of the leases of cards and FX, as in `LeasedProgram.java`. */
const LEASES = [778, 847];

/**
 * The list of all transfers. An active server renews its lease every 12 seconds, so a quiet night has thousands of hidden
 * rows. After a hidden page that ends in a renewal, the list goes on with one search for each ledger but the programs' own.
 */
export class TransferFeed extends Feed {
  constructor(page, complete, options) {
    super(page, '/v1/transfers', 'transfers', complete, options);
  }

  async next(cursor, limit) {
    if (Array.isArray(cursor)) return this.merge(cursor, limit);
    const found = await super.next(cursor, limit);
    const last = found.transfers.at(-1);
    const endsInRenewal = last?.ledger === 'OPS' && LEASES.includes(last.code);
    this.hasSkipped = Boolean(found.cursor) && endsInRenewal && !this.query.ledger && found.transfers.every(this.isHidden);
    if (!this.hasSkipped) return found;
    const others = (await allLedgers()).filter(({ code }) => code !== 'OPS');
    return { ...found, cursor: others.map(({ code }) => ({ query: { ledger: code, to: last.timestamp }, rows: [], isWhole: false })) };
  }

  /** The next rows of several searches, newest first. A row is due only if no search can still return a newer one. */
  async merge(searches, limit) {
    const isWaiting = (search) => !search.rows.length && !search.isWhole;
    await Promise.all(searches.filter(isWaiting).map(async (search) => {
      const { transfers, cursor } = await get(withQuery(this.path, { ...this.query, ...search.query, cursor: search.cursor, limit }));
      Object.assign(search, { rows: transfers, cursor, isWhole: !cursor });
    }));
    const hasRows = (search) => search.rows.length > 0;
    const head = (search) => BigInt(search.rows[0].timestamp);
    const transfers = [];
    while (transfers.length < limit && !searches.some(isWaiting) && searches.some(hasRows)) {
      transfers.push(searches.filter(hasRows).reduce((newest, search) => (head(search) > head(newest) ? search : newest)).rows.shift());
    }
    return { transfers, cursor: searches.some((search) => hasRows(search) || !search.isWhole) ? searches : null };
  }
}

/**
 * The rows that a list hides. Whoever asks for a code, a value or the programs' own ledger gets all that match.
 *
 * @param {URLSearchParams} parameters
 * @param {string | null} ledger
 */
export function hiddenRows(parameters, ledger) {
  const wantsAll = ledger === 'OPS' || [...parameters.keys()].some((name) => /^(all|code|user_data_\d+)$/.test(name));
  return wantsAll ? undefined : isBookkeeping;
}

/**
 * The link that shows or hides bookkeeping.
 *
 * @param {URLSearchParams} parameters
 * @param {Feed} feed
 */
export function bookkeepingSwitch(parameters, feed) {
  if (parameters.has('all')) return h('a', { href: addressWith({ all: null }) }, 'Hide bookkeeping');
  const least = feed.hasSkipped ? 'At least ' : '';
  return feed.hidden > 0 && [`${least}${count(feed.hidden)} that moved no money ${feed.hidden === 1 ? 'is' : 'are'} hidden. `,
    h('a', { href: addressWith({ all: 1 }) }, 'Show bookkeeping')];
}

/** @param {import('./live.js').Page} page */
export function show(page) {
  const { parameters } = page;
  const feed = new TransferFeed(page, described);
  const filters = new URLSearchParams([...parameters].filter(([name]) => name !== 'rows' && name !== 'all' && !name.includes('.')));
  page.live(isFiltered(parameters) ? FILTERED_MS : LIVE_MS, async () => {
    const ledgers = await allLedgers();
    const { query, mistake } = transferQuery(parameters, ledgers);
    return { ledgers, mistake: mistake ?? await mistakeOf(() => feed.read(query, hiddenRows(parameters, query.ledger))) };
  }, ({ ledgers, mistake }) => page.draw(
    heading(title, {
      below: filters.toString().match(/user_data_\d+=\w+/g)?.join(', '), actions: h('a', { class: 'button', href: `#/sums?${filters}` }, 'Sums of these'),
    }),
    filterForm(parameters, ['ledger', 'min', 'max', 'code', 'from', 'to'], ledgers),
    mistake ? notice('warn', mistake) : table('transfers', TRANSFER_COLUMNS, feed.rows,
      isFiltered(parameters) ? 'No transfer matches.' : 'No transfer has settled yet.',
      { key: recordKey, aside: bookkeepingSwitch(parameters, feed), ...feed.options('Older transfers') })));
}
