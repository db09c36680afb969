// Accounts: found by the beginning of a name, by ledger or code; each with its balance over time and its history.
import { get, scaleOf, segment } from './api.js';
import { chart } from './chart.js';
import { amount, time } from './format.js';
import { facts, h, link, table } from './view.js';

export const title = 'Accounts';
const LIVE_MS = 5000;
const CHART_ROWS = 500;

function properties(account) {
  return [...account.flags, ...(account.restricted ? ['restricted'] : [])].join(', ');
}

export function show(page) {
  return page.id === null ? list(page) : one(page);
}

function list(page) {
  const wanted = page.parameters;
  const field = (name, label, size) => h('label', null, label,
    h('input', { name, size, value: wanted.get(name), autocomplete: 'off', spellcheck: 'false' }));
  const form = h('form', {
    class: 'filter',
    submit: (event) => {
      event.preventDefault();
      const given = [...new FormData(form)].filter(([, value]) => value.trim());
      location.hash = `#/accounts?${new URLSearchParams(given.map(([name, value]) => [name, value.trim()]))}`;
    },
  }, field('name', 'Name begins with', 24), field('ledger', 'Ledger', 6), field('code', 'Code', 6),
  h('button', { class: 'main' }, 'Show'));
  const result = h('div');
  page.draw(h('h1', null, title), form, result);
  more(page, result, [], null);
}

function more(page, result, known, cursor) {
  const query = new URLSearchParams();
  for (const [name, parameter] of [['name', 'name_prefix'], ['ledger', 'ledger'], ['code', 'code']]) {
    if (page.parameters.get(name)) query.set(parameter, page.parameters.get(name));
  }
  if (cursor) query.set('cursor', cursor);
  return page.once(async () => {
    const found = await get(`/v1/accounts?${query}`);
    return { found, scales: await scalesOf(found.accounts) };
  }, ({ found, scales }) => {
    const rows = [...known, ...found.accounts.map((row) => ({ ...row, scale: scales.get(row.ledger) }))];
    result.replaceChildren(accountTable(rows),
      found.cursor ? h('button', { click: () => more(page, result, rows, found.cursor) }, 'More accounts') : '');
  });
}

async function scalesOf(rows) {
  const scales = new Map();
  for (const row of rows) scales.set(row.ledger, await scaleOf(row.ledger));
  return scales;
}

const balance = (row) => BigInt(row.credits_posted) - BigInt(row.debits_posted);
const held = (row) => BigInt(row.debits_pending) + BigInt(row.credits_pending);

function accountTable(rows) {
  return table('accounts', [
    { title: 'Account', text: (row) => row.id, cell: (row) => link('accounts', row.id) },
    { title: 'Balance', number: true, text: (row) => amount(balance(row), row.scale) },
    { title: 'Ledger', text: (row) => row.ledger },
    { title: 'Held', number: true, text: (row) => (held(row) ? amount(held(row), row.scale) : '') },
    { title: 'Code', number: true, text: (row) => row.code },
    { title: 'Properties', text: properties },
  ], rows, 'No account matches.');
}

function one(page) {
  const path = `/v1/accounts/${segment(page.id)}`;
  const head = h('div');
  const curve = chart('balance', 'Balance', [{ label: 'balance', text: (value) => value.toLocaleString('en') }]);
  const history = h('div');
  page.draw(h('h1', null, page.id), head, curve.element, h('h2', null, 'History'), history);
  let older = [];
  page.live(LIVE_MS, async () => {
    const account = await get(path);
    const [newest, scale] = await Promise.all([get(`${path}/transfers`), scaleOf(account.ledger)]);
    return { account, newest, scale, points: await points(path, account) };
  }, ({ account, newest, scale, points: [times, values] }) => {
    head.replaceChildren(headline(account, scale));
    curve.update(times, [values.map((value) => Number(value) / 10 ** scale)]);
    const last = newest.transfers.at(-1)?.number;
    const rows = [...newest.transfers, ...older.filter((row) => row.number < last)];
    const next = older.length ? older.cursor : newest.cursor;
    history.replaceChildren(historyTable(rows, account, scale), next ? h('button', {
      click: async () => {
        const page2 = await get(`${path}/transfers?cursor=${segment(next)}`);
        older = Object.assign([...older, ...page2.transfers], { cursor: page2.cursor });
        history.replaceChildren(historyTable([...rows, ...page2.transfers], account, scale));
      },
    }, 'Older transfers') : '');
  });
}

function headline(account, scale) {
  const now = balance(account);
  const side = now < 0n ? 'debit' : now > 0n ? 'credit' : '';
  const holds = (heading, field) => (account[field] === '0' ? null : [heading, amount(account[field], scale)]);
  return h('div', null,
    h('p', { class: 'big' }, `${amount(now < 0n ? -now : now, scale)} ${account.ledger}`, ' ', h('small', { class: 'quiet' }, side)),
    facts(holds('Held, to be paid', 'debits_pending'), holds('Held, to be received', 'credits_pending'),
      ['Debits', amount(account.debits_posted, scale)], ['Credits', amount(account.credits_posted, scale)],
      ['Owner', account.owner], ['Code', account.code], ['Properties', properties(account)],
      ['Created', time(account.time)]));
}

/** Balances over time, up to now: as the ledger kept them, or counted back from today's. */
async function points(path, account) {
  const times = [new Date().toISOString()];
  const values = [balance(account)];
  if (account.flags.includes('history')) {
    const { balances } = await get(`${path}/balances?limit=${CHART_ROWS}`);
    for (const row of balances) {
      times.unshift(row.time);
      values.unshift(balance(row));
    }
    return [times, values];
  }
  const { transfers } = await get(`${path}/transfers?limit=${CHART_ROWS}`);
  let value = values[0];
  for (const row of transfers) {
    times.unshift(row.time);
    values.unshift(value);
    value -= moved(row, account.id);
  }
  return [times, values];
}

/** What a record added to an account's posted balance. */
function moved(row, account) {
  const none = row.type !== 'transfer_created' || row.flags.includes('pending') || row.flags.includes('void_pending_transfer');
  if (none) return 0n;
  return row.debit_account_id === account ? -BigInt(row.amount) : BigInt(row.amount);
}

/** What a record is, in the words of payments. */
export function kind(row) {
  if (row.type === 'pending_expired') return 'hold expired';
  if (row.type === 'transfer_refused') return `refused: ${row.result}`;
  if (row.flags.includes('pending')) return 'hold';
  if (row.flags.includes('post_pending_transfer')) return 'capture of a hold';
  return row.flags.includes('void_pending_transfer') ? 'release of a hold' : 'transfer';
}

function historyTable(rows, account, scale) {
  const isDebit = (row) => row.debit_account_id === account.id;
  const other = (row) => (isDebit(row) ? row.credit_account_id : row.debit_account_id);
  const id = (row) => row.name ?? row.id ?? row.pending_id;
  return table('history', [
    { title: 'Time', time: true, text: (row) => row.time, cell: (row) => time(row.time) },
    { title: 'Amount', number: true, text: (row) => (moved(row, account.id) ? (isDebit(row) ? '-' : '+') : '') + amount(row.amount, scale),
      cell: (row) => {
        const minor = moved(row, account.id);
        return minor ? h('span', null, (minor > 0n ? '+' : '') + amount(minor, scale)) : h('span', { class: 'quiet' }, amount(row.amount, scale));
      } },
    { title: 'To or from', text: other, cell: (row) => [isDebit(row) ? 'to ' : 'from ', link('accounts', other(row))] },
    { title: 'What', text: kind },
    { title: 'Note', text: (row) => row.note ?? '' },
    { title: 'Transfer', text: id, cell: (row) => link('transfer', row.id ?? row.pending_id, id(row)) },
  ], rows, 'Nothing has moved on this account.');
}
