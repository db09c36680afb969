// Finds what people have at hand: the id of a transfer, a part of an account's name, a member, an ARN or a trade.
import { ACCOUNT_COLUMNS } from './accounts.js';
import { find, get, scaled, segment, withQuery } from './api.js';
import { count, fold } from './format.js';
import { findTransfer, participants, scopesWith } from './ids.js';
import { businessHref } from './notes.js';
import { findSale } from './sale.js';
import { findTrade } from './trade.js';
import { h, heading, notice, table } from './view.js';

export const title = 'Search';

/** The node compares names exactly, so only this many accounts, the oldest, are compared here without case and accents. */
const COMPARED_MAX = 10_000;
const PAGE_ROWS = 1000;
const NAME_BYTES_MAX = 64;

/** @param {import('./live.js').Page} page */
export function show(page) {
  const text = page.parameters.get('q')?.trim() ?? '';
  page.once(async () => {
    const hits = text ? await exact(text) : [];
    return hits.length === 1 ? { hits } : { hits, ...await similar(text) };
  }, (found) => (found.accounts ? page.draw(content(text, found)) : location.replace(found.hits[0].href)));
}

const spellings = (text) => [...new Set([text, text.toLowerCase(), text.toUpperCase(), fold(text)])];
const arnOf = (text) => /^\d{23}$/.exec(text.replace(/[\s-]/g, ''))?.[0];

/** The first spelling under which something exists. */
async function first(texts, read) {
  for (const text of texts) {
    if (await read(text)) return text;
  }
  return null;
}

async function exact(text) {
  const hits = [];
  const add = (kind, name, href, scope) => name && hits.push({ kind, name, href, scope });
  const [transfer, account] = await Promise.all([
    first(spellings(text), findTransfer), first(spellings(text), (name) => find(`/v1/accounts/${segment(name)}`))]);
  add('Transfer', transfer, `#/transfer/${segment(transfer)}`);
  add('Account', account, `#/accounts/${segment(account)}`);
  const arn = arnOf(text);
  for (const scope of arn ? await scopesWith('mark') : []) {
    if (await findSale(scope, arn)) add('Card payment', arn, businessHref('sale', arn, scope), scope);
  }
  const labels = new Set([text, ...spellings(text).map((one) => one.replace(/^[^/]+/, (bank) => bank.toUpperCase())), text.toLowerCase()]);
  for (const scope of text.includes('/') ? await scopesWith('turn') : []) {
    const label = await first(labels, (one) => findTrade(scope, one));
    add('Currency trade', label, businessHref('trade', label, scope), scope);
  }
  return hits;
}

async function similar(text) {
  const wanted = fold(text);
  const members = (await participants()).filter(({ code, name }) => fold(`${code}\n${name}`).includes(wanted));
  const owners = new Set(members.map(({ code }) => code));
  const accounts = new Map();
  let compared = 0;
  let cursor = null;
  do {
    const found = await get(withQuery('/v1/accounts', { cursor, limit: PAGE_ROWS }));
    for (const row of found.accounts) {
      if (fold(row.id).includes(wanted) || owners.has(row.owner)) accounts.set(row.id, row);
    }
    compared += found.accounts.length;
    cursor = found.cursor;
  } while (cursor && compared < COMPARED_MAX);
  const prefixes = spellings(text).filter((one) => new TextEncoder().encode(one).length <= NAME_BYTES_MAX);
  for (const prefix of cursor ? prefixes : []) {
    const found = await get(withQuery('/v1/accounts', { name_prefix: prefix, limit: PAGE_ROWS }));
    for (const row of found.accounts) accounts.set(row.id, row);
  }
  return { members, accounts: await scaled([...accounts.values()]), compared: cursor && compared };
}

function content(text, { hits, members, accounts, compared }) {
  const isEmpty = hits.length + members.length + accounts.length === 0;
  return [
    heading(text, { above: title }),
    isEmpty && h('div', { class: 'done' }, h('b', null, 'Nothing found'), arnOf(text)
      ? 'No payment that you may see was cleared under this ARN. Rejected records are on the pages of the card network.'
      : 'Search for the id of a transfer, a part of the name of an account or member, an ARN, or a trade as BANK/REFERENCE.'),
    hits.length > 0 && table('hits', [
      { title: 'Name', text: (hit) => hit.name, cell: (hit) => h('a', { href: hit.href }, hit.name) },
      { title: 'Kind', text: (hit) => hit.kind }, { title: 'Recorded by', text: (hit) => hit.scope },
    ], hits, '', { title: 'Exact matches', key: (hit) => hit.href }),
    members.length > 0 && table('members', [
      { title: 'Code', text: (row) => row.code, cell: (row) => h('a', { href: `#/search?q=${segment(`@${row.code}/`)}` }, row.code) },
      { title: 'Name', text: (row) => row.name }, { title: 'Roles', text: (row) => row.roles.join(', ') },
    ], members, '', { title: 'Members' }),
    accounts.length > 0 && table('accounts', ACCOUNT_COLUMNS, accounts, '', { title: 'Accounts' }),
    compared && notice('info', `The oldest ${count(compared)} accounts were searched in full. Later ones are found by the beginning `,
      `of their name, and at most ${count(PAGE_ROWS)} of them. `, h('a', { href: withQuery('#/accounts', { name: text }) }, 'List all that begin so')),
  ];
}
