// Starts the pages of a program beside the ledger: navigation, search, the band, and the page that the address names.
import { address, addressOf, isWithheld } from './address.js';
import { find, get, segment, signFor } from './api.js';
import { keyNeeded, onKeyChange } from './keyring.js';
import { Page, failed } from './live.js';
import { CONTROL, readPast } from './past-requests.js';
import { content } from './program-blocks.js';
import { linkLedger } from './program-cells.js';
import { withEvents } from './program-events.js';
import { readRequests, readSetbacks } from './program-requests.js';
import { band, h, navigationLink } from './view.js';

const EVERY_MS = 3000;

/** The page of past requests, which come from the ledger. */
const PAST = 'requests';
const ICONS = {
  now: 'home', windows: 'clock', files: 'file', rejects: 'lock', disputes: 'flag', members: 'people', treasury: 'bank',
  positions: 'wallet', trades: 'arrows', waiting: 'clock', unmatched: 'flag', banks: 'people', queue: 'layers',
  authorisations: 'check', defaults: 'lock',
};
let shown = null;

/**
 * Shows the page that the address names.
 *
 * @param {{title: string, pages: {name: string, title: string}[]}} program
 */
function show(program) {
  const { name: wanted, id, parameters } = address();
  const name = wanted || program.pages[0].name;
  const section = program.pages.find((page) => page.name === name && page.title);
  for (const entry of document.querySelectorAll('#pages a')) {
    entry.ariaCurrent = entry.dataset.page === name ? 'page' : null;
  }
  shown?.left.abort();
  const page = new Page(id, parameters, keyNeeded);
  shown = page;
  /** Tables keep their state in the address, so each read takes it from there. */
  const read = (changes = {}) => {
    const query = new URLSearchParams({ ...Object.fromEntries(address().parameters), ...changes });
    const path = `/data/${segment(name)}${id === null ? '' : `/${segment(id)}`}`;
    return isWithheld(query) ? get(path, { 'Tallystick-Query': query.toString() }) : get(`${path}?${query}`);
  };
  const above = id !== null && section && h('a', { href: `#/${name}` }, section.title);
  let rights;
  const load = async () => {
    const data = await read();
    if (!data.has_all_tasks && data.tasks.length === 0 && name !== PAST) return { ...data, requests: [] };
    rights ??= await get('/actions/');
    if (name === PAST) return { ...data, requests: [], past: await find(CONTROL, (account) => readPast(account, withEvents)) ?? [] };
    const { requests, hasMoreRequests } = await readRequests();
    return { ...data, requests, hasMoreRequests, setbacks: await readSetbacks(requests) };
  };
  const path = `${segment(name)}${id === null ? '' : `/${segment(id)}`}`;
  page.live(name === PAST ? 0 : EVERY_MS, load, (data) => {
    // After a click on a table, the response to the earlier address would not fit its controls.
    if (page.isDue) return;
    document.title = `${data.title} · ${program.title}`;
    const offering = addressOf(path, [['selected', address().parameters.get('selected')]]);
    page.draw(content(data, above, { read, rights, page: offering, changed: () => page.refresh() }));
  });
}

/** Asks until the ledger responds, so that a page that is opened during an outage gets its band. */
function showBand() {
  get('/console/title.json').then(band, () => setTimeout(showBand, EVERY_MS));
}

async function start() {
  const program = await get('/data/');
  showBand();
  signFor(program.signed_path);
  linkLedger(program.ledger);
  document.querySelector('.brand').textContent = program.title;
  document.getElementById('pages').append(
    ...program.pages.filter((page) => page.title)
      .map((page) => navigationLink(`#/${page.name}`, page.title, ICONS[page.name], page.name)),
    navigationLink(`#/${PAST}`, 'Requests', 'check', PAST), h('hr'), navigationLink(program.ledger, 'Ledger', 'server'));
  document.getElementById('search').addEventListener('submit', (event) => {
    event.preventDefault();
    location.hash = addressOf('#/search', [['q', event.currentTarget.elements.text.value.trim()]]);
  });
  onKeyChange(() => show(program));
  window.addEventListener('hashchange', () => {
    show(program);
    document.getElementById('main').focus({ preventScroll: true });
    window.scrollTo(0, 0);
  });
  show(program);
}

start().catch(failed);
