// Each kind of transfer in its own words, and the cells that lists of transfers share.
import { scaled } from './api.js';
import { amount, money, short, time } from './format.js';
import { hexId, reversalId } from './ids.js';
import { cardRecord, isMarker, meaning, recordedBy } from './notes.js';
import { badge, h, link } from './view.js';

/** @typedef {import('./notes.js').Transfer} Transfer */

/** In a request: as much as is held, or as the balance allows. */
export const ANY_AMOUNT = '9223372036854775807';

/** A reversal takes a further attempt only after a refusal, so later ones are rare; its own page looks further. */
const ATTEMPTS_IN_LISTS = 4;
const HASHED_TOGETHER = 500;

/**
 * The id of the transfer that a row reverses; undefined if it is no reversal.
 *
 * @param {Transfer} row
 * @param {number} attempts
 */
export async function reversedBy(row, attempts) {
  const isBare = !row.name && !row.note && row.flags.length === 0 && row.user_data_64 === '0' && row.user_data_32 === 0;
  if (!isBare || !row.id?.startsWith('0x') || row.user_data_128 === '0') return undefined;
  const ids = await Promise.all(Array.from({ length: attempts }, (unused, i) => reversalId(row.user_data_128, i + 1)));
  return ids.includes(hexId(row.id)) ? hexId(row.user_data_128) : undefined;
}

/**
 * Rows with `scale`, `reverses`, and `isReversed` where the reversal is among them.
 *
 * @param {Transfer[]} found
 * @param {number} [attempts] of a reversal that are recognised; each costs a hash a row
 */
export async function described(found, attempts = ATTEMPTS_IN_LISTS) {
  const rows = await scaled(found);
  for (let at = 0; at < rows.length; at += HASHED_TOGETHER) {
    await Promise.all(rows.slice(at, at + HASHED_TOGETHER).map(async (row) => { row.reverses = await reversedBy(row, attempts); }));
  }
  const reversals = new Map(rows.filter((row) => row.reverses && row.type === 'transfer_created').map((row) => [row.reverses, row]));
  for (const row of reversals.size > 0 ? rows : []) {
    const reversal = row.id && reversals.get(hexId(row.id));
    if (reversal) [row.isReversed, reversal.reversedName] = [true, row.name];
  }
  return rows;
}

/** @param {Transfer} row */
export const isEscrow = (row) => Boolean(row.agent || row.condition) && row.flags.includes('pending');

/**
 * @param {Transfer} row
 * @returns {[string, import('./view.js').Tone]}
 */
export function kind(row) {
  if (row.type === 'pending_expired') return ['Hold expired', 'quiet'];
  if (row.type === 'transfer_refused') return ['Refused', 'bad'];
  if (isMarker(row)) return ['Record', 'quiet'];
  if (row.flags.includes('pending')) return [isEscrow(row) ? 'Escrow' : 'Hold', 'info'];
  if (row.flags.includes('void_pending_transfer')) return ['Hold released', 'quiet'];
  if (row.isReversed) return ['Reversed', 'warn'];
  if (row.reverses || cardRecord(row)?.reversal) return ['Reversal', 'warn'];
  if (row.amount === '0') return ['Nothing moved', 'quiet'];
  return [row.flags.includes('post_pending_transfer') ? 'Capture' : 'Payment', 'good'];
}

/**
 * Whether a record changed posted balances.
 *
 * @param {Transfer} row
 */
export function isPosted(row) {
  return row.type === 'transfer_created' && !row.flags.includes('pending') && !row.flags.includes('void_pending_transfer');
}

/**
 * The amount with its ledger. A refused transfer shows what it asked for.
 *
 * @param {Transfer} row
 */
export function amountText(row) {
  if (row.type !== 'transfer_refused') return money(row.amount, row);
  const resolves = row.flags.some((flag) => flag.endsWith('_pending_transfer'));
  if (resolves && (row.amount === ANY_AMOUNT || row.amount === '0')) return 'All that is held';
  return row.amount === ANY_AMOUNT && row.flags.some((flag) => flag.startsWith('balancing')) ? 'All that is available' : money(row.amount, row);
}

/** @param {string} id */
export const shortId = (id) => (/^(0x[0-9a-f]{32}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$/.test(id) ? h('code', { title: id }, short(id)) : id);

/** @param {string | null} id null in a refused post whose hold does not exist */
export const accountLink = (id) => id && link('accounts', id, shortId(id));

/** An expiry has no id of its own, and leads to its hold. */
const nameOf = (row) => row.name ?? row.id ?? row.pending_id;

/** @param {Transfer} row */
export const transferLink = (row) => link('transfer', row.id ?? row.pending_id, shortId(nameOf(row)));

/** The note; for a program's transfer, its meaning. */
function description(row) {
  const known = meaning(row);
  if (row.type === 'transfer_refused') return row.result.replaceAll('_', ' ');
  if (row.reverses) return `Reverses ${row.reverses}`;
  return known ? [known.name, known.about?.text, known.detail].filter(Boolean).join(', ') + recordedBy(row) : row.note ?? '';
}

function descriptionCell(row) {
  const known = meaning(row);
  if (row.reverses) return ['Reverses ', link('transfer', row.reverses, shortId(row.reversedName ?? row.reverses))];
  return known?.about ? [`${known.name} `, h('a', { href: known.about.href }, known.about.text), recordedBy(row)] : description(row);
}

const party = (title, field) => ({
  title, text: (row) => (isMarker(row) ? '' : row[field]), cell: (row) => !isMarker(row) && accountLink(row[field]),
});

/** @type {Record<string, import('./table.js').Column>} */
export const COLUMNS = {
  time: { title: 'Time', time: true, text: (row) => row.time, cell: (row) => time(row.time) },
  transfer: { title: 'Transfer', text: nameOf, cell: transferLink },
  kind: { title: 'Kind', state: true, text: (row) => kind(row)[0], cell: (row) => badge(...kind(row)) },
  amount: {
    title: 'Amount', number: true,
    text: (row) => (isMarker(row) || row.amount === ANY_AMOUNT && !isPosted(row) ? '' : amount(row.amount, row.scale ?? 0)),
    cell: (row) => !isMarker(row) && h(isPosted(row) ? 'b' : 'span', { class: isPosted(row) ? null : 'quiet' }, amountText(row)),
  },
  ledger: { title: 'Ledger', only: 'file', text: (row) => row.ledger },
  from: party('From', 'debit_account_id'),
  to: party('To', 'credit_account_id'),
  code: { title: 'Code', number: true, only: 'file', text: (row) => row.code },
  description: { title: 'Description', text: description, cell: descriptionCell },
};

/** The columns of a list of transfers between any accounts. */
export const TRANSFER_COLUMNS =
  ['transfer', 'amount', 'ledger', 'kind', 'from', 'to', 'code', 'description', 'time'].map((name) => COLUMNS[name]);

/** @param {Transfer} row */
export const recordKey = (row) => row.number;

/**
 * Events in their order.
 *
 * @param {...({tone: import('./view.js').Tone, text: *, at?: string, note?: string} | null | false)} steps
 */
export function life(...steps) {
  return h('ol', { class: 'life' }, steps.filter(Boolean).map(({ tone, text, at, note }) =>
    h('li', null, h('i', { class: `fill ${tone}` }), text, h('small', null, note ?? (at && time(at))))));
}
