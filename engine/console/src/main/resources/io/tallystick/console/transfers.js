// Recent transfers, filtered by time, amount and code.
import { allLedgers } from './api.js';
import { Feed } from './feed.js';
import { filterForm, isFiltered, mistakeOf, transferQuery } from './filter.js';
import { TRANSFER_COLUMNS, described, recordKey } from './records.js';
import { h, heading, notice, table } from './view.js';

export const title = 'Transfers';
const LIVE_MS = 5000;

/** A filter may make the node scan its history. */
const FILTERED_MS = 60_000;

/** @param {import('./live.js').Page} page */
export function show(page) {
  const { parameters } = page;
  const feed = new Feed(page, '/v1/transfers', 'transfers', described);
  const filters = new URLSearchParams([...parameters].filter(([name]) => name !== 'rows' && !name.includes('.')));
  page.live(isFiltered(parameters) ? FILTERED_MS : LIVE_MS, async () => {
    const ledgers = await allLedgers();
    const { query, mistake } = transferQuery(parameters, ledgers);
    return { ledgers, mistake: mistake ?? await mistakeOf(() => feed.read(query)) };
  }, ({ ledgers, mistake }) => page.draw(
    heading(title, { actions: h('a', { class: 'button', href: `#/sums?${filters}` }, 'Sums of these') }),
    filterForm(parameters, ['ledger', 'min', 'max', 'code', 'from', 'to'], ledgers),
    mistake ? notice('warn', mistake) : table('transfers', TRANSFER_COLUMNS, feed.rows,
      isFiltered(parameters) ? 'No transfer matches.' : 'No transfer has settled yet.',
      { key: recordKey, ...feed.options('Older transfers') })));
}
