// Requests that have ended: who asked, who decided, when, and why one was declined.
import { decision } from './action-words.js';
import { find, get, ifAllowed, scaled, segment, withQuery } from './api.js';
import { decode, waitingRequests } from './approvals.js';
import { noteText } from './evidence.js';
import { requireNoCardNumber } from './feed.js';
import { filterForm, mistakeOf } from './filter.js';
import { time } from './format.js';
import { meaning } from './notes.js';
import { resultText, shortId } from './records.js';
import { badge, h, heading, notice, table } from './view.js';

export const title = 'Past requests';

/** The guarded account at which the programs' steps wait. */
export const CONTROL = 'control';

/** Without a chosen account, the page reads the requests of this many. */
const ACCOUNTS_MAX = 20;

/** Of a longer chain, the amounts are in its details. */
const AMOUNTS_MAX = 3;

const OUTCOMES = {
  settled: ['Approved', 'good'], declined: ['Declined', 'bad'], expired: ['Expired', 'warn'], refused: ['Refused', 'bad'],
  not_needed: ['No approval needed', 'quiet'],
};

/**
 * Amounts and accounts come from the bytes that an approval signs.
 *
 * @param {object} request
 * @param {(rows: object[]) => object[] | Promise<object[]>} [describe] adds the texts of events, which only a program knows
 */
export async function inWords(request, describe = (rows) => rows) {
  const { bytes, signed, guarded, rows = [] } = await decode(request);
  const transfers = await describe(await scaled(rows.map((row) => ({
    ...row, amount: row.amount?.toString(), debit_account_id: row.from, credit_account_id: row.to,
  }))));
  const decided = decision(transfers);
  const change = `A change of the approval policy${signed.policy?.approvals ? '' : ', after which no second person is needed'}`;
  const words = signed.fault ?? (signed.policy ? change
    : rows[0].refunds ? `Refund of ${rows[0].refunds}` : decided.title ?? meaning(transfers[0])?.name ?? (rows.length > 1 ? `${rows.length} linked transfers` : 'Transfer'));
  return { bytes, signed, guarded, rows, transfers, title: words, effect: decided.rest };
}

/**
 * A page of an account's past requests, newest first.
 *
 * @param {string} account
 * @param {{limit?: number, cursor?: string}} part
 */
export const pastPage = (account, part) => get(withQuery(`/v1/accounts/${segment(account)}/approvals`, { state: 'ended', ...part }));

/** All that the account still keeps, in words. */
export async function readPast(account, describe) {
  const all = [];
  let cursor;
  do {
    const part = await pastPage(account, { cursor });
    for (const one of part.ended) all.push({ ...one, ...await inWords({ ...one, account }, describe) });
    cursor = part.cursor;
  } while (cursor);
  return all;
}

/** A name is only a label, so a key without one stands for itself. */
export const person = (name, key) => name ?? `key ${key.slice(0, 8)}`;

/** @param {string} [serverKey] of the program that serves this page */
export function requester({ requester_name: name, requester_key: key }, serverKey) {
  if (!key) return '';
  return key === serverKey ? "the server's key" : person(name, key);
}

function deciders(request) {
  const approvers = request.approved.map((one) => person(one.key_name, one.key)).join(', ');
  if (!request.declined_by) return approvers;
  return person(request.declined_by_name, request.declined_by) + (approvers && `, after an approval by ${approvers}`);
}

const decidedAt = (request) => request.declined_at ?? (request.state === 'expired' ? request.expires_at : request.approved.at(-1)?.at);

const endedAt = (request) => Date.parse(decidedAt(request) ?? request.opened_at);

const reason = (request) => request.reason ?? (request.state === 'refused' ? resultText(request.result) : '');

const hasAmount = (row) => row.ledger !== 'OPS' && (row.amount !== '0' || row.resolves);

function details({ transfers }) {
  const moved = (row) => hasAmount(row) && `${row.shown}${row.from ? ` from ${row.from} to ${row.to}` : ''}`;
  return transfers.flatMap((row) => [moved(row), row.text || noteText(row.note)]).filter(Boolean);
}

const amounts = ({ transfers }) => transfers.filter(hasAmount).map((row) => row.shown);

function amountCell(request) {
  const all = amounts(request);
  return [all.slice(0, AMOUNTS_MAX).map((text) => h('div', null, text)), all.length > AMOUNTS_MAX && h('small', null, `and ${all.length - AMOUNTS_MAX} more`)];
}

/**
 * @param {object[]} requests of {@link readPast}
 * @param {string} [serverKey]
 */
export function pastTable(requests, serverKey) {
  const outcome = (row) => OUTCOMES[row.state] ?? [row.state];
  const moment = (name, of) => ({ title: name, text: of, cell: (row) => of(row) && time(of(row)) });
  return table('requests', [
    { title: 'Request', text: (row) => [row.title, ...details(row)].join('; '),
      cell: (row) => h('details', { class: 'whole' }, h('summary', null, row.title), details(row).map((text) => h('small', null, text))) },
    { title: 'Amount', number: true, text: (row) => amounts(row).join('; '), cell: amountCell },
    { title: 'Id', text: (row) => row.name ?? row.id, cell: (row) => shortId(row.name ?? row.id) },
    ...(requests.every((row) => row.guarded === CONTROL) ? [] : [{ title: 'Account', text: (row) => row.guarded, cell: (row) => shortId(row.guarded) }]),
    moment('Requested', (row) => row.opened_at),
    { title: 'Requested by', text: (row) => requester(row, serverKey) },
    { title: "Requester's key", only: 'file', text: (row) => row.requester_key },
    { title: 'Outcome', state: true, text: (row) => outcome(row)[0],
      cell: (row) => [badge(...outcome(row)), reason(row) && h('small', { class: 'reason' }, reason(row))] },
    { title: 'Decided by', text: deciders },
    { title: "Deciders' keys", only: 'file', text: (row) => [...row.approved.map((one) => one.key), row.declined_by ?? []].flat().join(' ') },
    moment('Decided', decidedAt),
    { title: 'Reason', only: 'file', text: reason },
  ], requests, 'No request has ended yet.', { key: (row) => `${row.guarded} ${row.id} ${row.opened_at}` });
}

/** The oldest guarded accounts; for a key that may not list accounts, those at which a request waits for it. */
async function guardedAccounts() {
  const accounts = [];
  let cursor = null;
  do {
    const found = await ifAllowed(get(withQuery('/v1/accounts', { guarded: true, cursor, limit: ACCOUNTS_MAX + 1 })));
    if (!found) {
      const names = [...new Set((await waitingRequests()).waiting.map((one) => one.account))];
      return { ids: names.slice(0, ACCOUNTS_MAX), gap: 'Your key cannot list accounts, so only those with waiting requests are shown.' };
    }
    accounts.push(...found.accounts.map((one) => one.id));
    cursor = found.cursor;
  } while (cursor && accounts.length <= ACCOUNTS_MAX);
  return { ids: accounts.slice(0, ACCOUNTS_MAX), gap: accounts.length > ACCOUNTS_MAX && `Only the oldest ${ACCOUNTS_MAX} guarded accounts are shown.` };
}

/** @param {import('./live.js').Page} page */
export function show(page) {
  const account = page.parameters.get('account');
  page.once(async () => {
    const { ids, gap } = account ? { ids: [account] } : await guardedAccounts();
    let lists = [];
    const mistake = await mistakeOf(async () => {
      requireNoCardNumber({ account });
      // A registrar lists accounts whose requests it may not see.
      lists = await Promise.all(ids.map((id) => (account ? readPast(id) : find(id, readPast))));
    });
    return { gap, mistake, requests: lists.flatMap((list) => list ?? []).sort((a, b) => endedAt(b) - endedAt(a)) };
  }, ({ gap, mistake, requests }) => page.draw(
    heading(title, { above: h('a', { href: '#/approvals' }, 'Approvals'), below: `The latest requests at ${account ? `the account ${account}` : 'guarded accounts'}.` }),
    filterForm(page.parameters, ['account'], []),
    gap && notice('info', `${gap} For another, enter its name.`),
    mistake ? notice('warn', mistake) : pastTable(requests)));
}
