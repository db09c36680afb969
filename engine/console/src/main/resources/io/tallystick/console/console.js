// Starts the console: navigation, search, the key, and the page that the address names.
import { address, addressOf } from './address.js';
import { get } from './api.js';
import { keyNeeded, onKeyChange } from './keyring.js';
import { Page, failed } from './live.js';
import { band, h, navigationLink } from './view.js';
import * as accounts from './accounts.js';
import * as approvals from './approvals.js';
import * as batches from './batches.js';
import * as cluster from './cluster.js';
import * as declines from './declines.js';
import * as escrows from './escrows.js';
import * as holds from './holds.js';
import * as now from './now.js';
import * as overview from './overview.js';
import * as requests from './past-requests.js';
import * as positions from './positions.js';
import * as receipts from './receipts.js';
import * as sale from './sale.js';
import * as search from './search.js';
import * as sums from './sums.js';
import * as trade from './trade.js';
import * as transfer from './transfer.js';
import * as transfers from './transfers.js';

const PAGES = {
  now, transfers, accounts, holds, escrows, declines, positions, approvals, sums, receipts, overview, batches, cluster,
  transfer, trade, sale, search, requests,
};

/** The entries of the navigation with their icons: the ledger's, then the node's. */
const NAVIGATION = [
  {
    now: 'home', transfers: 'arrows', accounts: 'wallet', holds: 'clock', escrows: 'lock', declines: 'flag', positions: 'people',
    approvals: 'check', sums: 'bars', receipts: 'file',
  },
  { overview: 'pulse', batches: 'layers', cluster: 'server' },
];

/** Pages of one transfer or its business, which belong to the entry Transfers. */
const DETAILS = ['transfer', 'trade', 'sale'];
let shown = null;

function show() {
  const { name, id, parameters } = address();
  const known = DETAILS.includes(name) && !id ? 'transfers' : Object.hasOwn(PAGES, name) ? name : 'now';
  shown?.left.abort();
  shown = new Page(id || null, parameters, keyNeeded);
  for (const entry of document.querySelectorAll('#pages a')) {
    entry.ariaCurrent = entry.dataset.page === (DETAILS.includes(known) ? 'transfers' : known) ? 'page' : null;
  }
  document.title = `${id || PAGES[known].title} · Tallystick`;
  PAGES[known].show(shown);
}

document.getElementById('search').addEventListener('submit', (event) => {
  event.preventDefault();
  const field = event.target.elements.text;
  if (field.value.trim()) location.hash = addressOf('#/search', [['q', field.value.trim()]]);
  field.value = '';
});

document.getElementById('pages').append(...NAVIGATION.flatMap((group, i) => [...(i ? [h('hr')] : []),
  ...Object.entries(group).map(([name, icon]) => navigationLink(`#/${name}`, PAGES[name].title, icon, name))]),
h('small', null, `Times in ${Intl.DateTimeFormat().resolvedOptions().timeZone}`));
window.addEventListener('hashchange', (event) => {
  const isSamePage = event.oldURL.split('?')[0] === event.newURL.split('?')[0];
  const control = isSamePage && document.activeElement.closest('form.filter') && document.activeElement;
  show();
  // A filter draws its page from scratch. The reader goes on where they were.
  if (control) shown.focusOnceDrawn(`form.filter ${control.name ? `[name=${control.name}]` : 'button'}`);
  document.getElementById('main').focus({ preventScroll: true });
  window.scrollTo(0, 0);
});
document.querySelector('.skip').addEventListener('click', (event) => {
  // The link's address would name another page.
  event.preventDefault();
  document.getElementById('main').focus();
});
onKeyChange(show);
get('/console/title.json').then(band, failed);
show();
