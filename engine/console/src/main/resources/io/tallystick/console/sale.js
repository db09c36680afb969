// A card payment with its fees, window and disputes, read from the card network's transfers (`cards/ledger/Ids.java`).
import { Problem } from './api.js';
import { money } from './format.js';
import { keyed, submittedAs } from './ids.js';
import { cardRecord, disputeStep, meaning, recordedBy } from './notes.js';
import { COLUMNS, life, recordKey } from './records.js';
import { badge, columns, facts, figure, figures, heading, link, panel, table } from './view.js';

export const title = 'Card payment';
const LIVE_MS = 10_000;
const DAY_MS = 86_400_000;

/** By the low byte of a state's `user_data_32`, from 1, as in `WindowState.java`. */
const WINDOW_STATES = [['Netted', 'info'], ['Funding', 'info'], ['Held', 'bad'], ['Settled', 'good'], ['Carried over', 'warn']];

/**
 * The transfers of a record, past attempts of which either one was refused.
 *
 * @param {string} scope the network's participant
 * @param {string} arn
 * @param {string} [cycle]
 * @returns {Promise<{principal: object, interchange: object} | {refused: object} | null>}
 */
export async function findSale(scope, arn, cycle = 'first') {
  let refused = null;
  for (let attempt = 0; ; attempt++) {
    const legs = await Promise.all([0, 1].map((leg) => keyed(scope, `cards:p/${arn}/${cycle}/${attempt}/${leg}`)));
    // The first step of a dispute takes the ids of the reversal, without a record.
    if (legs[0]?.type === 'transfer_created') return cardRecord(legs[0]) && legs[1] && { principal: legs[0], interchange: legs[1] };
    if (!legs[0] && !legs[1]) return refused && { refused };
    refused = legs[0] ?? legs[1];
  }
}

/** @param {import('./live.js').Page} page */
export function show(page) {
  const scope = page.parameters.get('of') ?? '';
  page.live(LIVE_MS, () => read(scope, page.id), (sale) => page.draw(sale.refused ? rejected(page.id, sale.refused) : content(sale)));
}

async function read(scope, arn) {
  const sale = await findSale(scope, arn);
  if (!sale) throw new Problem(404, 'original_not_found', `Nothing was cleared under the ARN ${arn}.`);
  if (sale.refused) return sale;
  const [reversal, steps, window, file] = await Promise.all([
    findSale(scope, arn, 'first-reversal'), numbered((number) => keyed(scope, `cards:dispute-step/${arn}/${number}`)),
    windowOf(scope, sale.principal), submittedAs(scope, sale.principal.user_data_128)]);
  return {
    ...sale, window, reversal: reversal?.principal ? reversal : null, file: /^file (\S+)/.exec(file?.note ?? '')?.[1],
    steps: steps.filter(disputeStep).map((row) => ({ ...disputeStep(row), id: row.id, time: row.time })),
  };
}

/** Transfers that are numbered from 1 without gaps. */
async function numbered(readOne) {
  const rows = [];
  for (let row = await readOne(1); row; row = await readOne(rows.length + 1)) rows.push(row);
  return rows;
}

/** A payment belongs to the first window that closed after it. Closes are numbered, so this bisects them. */
async function windowOf(scope, principal) {
  const close = (number) => keyed(scope, `cards:mark/${number}`);
  const isBefore = async (number) => (await close(number))?.number < principal.number;
  let [low, high] = [0, 1];
  while (await isBefore(high)) [low, high] = [high, 2 * high];
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    [low, high] = await isBefore(middle) ? [middle, high] : [low, middle];
  }
  const closed = await close(high);
  const last = closed && (await numbered((number) => keyed(scope, `cards:window/${high}/${principal.ledger}/${number}`))).at(-1);
  return { number: high, closed, last, state: WINDOW_STATES[(last?.user_data_32 & 0xff) - 1] ?? [closed ? 'Closed' : 'Open', 'info'] };
}

function rejected(arn, refused) {
  return heading(arn, {
    above: title, beside: badge('Not cleared', 'bad'),
    below: ['The ledger ', link('transfer', refused.id, 'refused its transfer'), `: ${refused.result.replaceAll('_', ' ')}.`],
  });
}

const memberOf = (account) => account.split(':')[1];

/** Days count from the step's date in UTC, as in `CaseState.java`. */
const lastDay = (step) => (step.days < 0 ? '' : new Date(Date.parse(step.time) + step.days * DAY_MS).toISOString().slice(0, 10));
const isOpen = (step) => step.stage === 'arbitration' || lastDay(step) >= new Date().toISOString().slice(0, 10);

function content({ principal, interchange, reversal, steps, window, file }) {
  const record = cardRecord(principal);
  const cases = [...new Map(steps.map((step) => [step.reference, step])).values()];
  const ofDisputes = cases.some(isOpen) ? ['Disputed', 'warn'] : ['Dispute closed', 'quiet'];
  const state = reversal ? ['Reversed', 'warn'] : cases.length ? ofDisputes : window.state[0] === 'Settled' ? window.state : ['Cleared', 'info'];
  const payer = (row) => `${memberOf(row.debit_account_id)} pays ${memberOf(row.credit_account_id)}`;
  const sum = (minor) => money(minor, principal);
  const bookings = [principal, interchange, ...(reversal ? [reversal.principal, { ...reversal.interchange, reverses: true }] : [])];
  const events = [
    { tone: 'info', at: principal.time, text: file ? `Cleared from file ${file}, line ${BigInt.asUintN(32, BigInt(principal.user_data_64))}` : 'Cleared' },
    window.closed && { tone: window.state[1], at: (window.last ?? window.closed).time, text: `Window ${window.number}: ${window.state[0].toLowerCase()}` },
    reversal && { tone: 'warn', at: reversal.principal.time, text: 'Reversed by the acquirer' },
    ...steps.map((step) => ({ tone: 'warn', at: step.time, text: `Case ${step.reference}: ${step.stage} ${step.stage === 'decision' ? 'for' : 'by'} ${step.party}` })),
  ].filter(Boolean).sort((a, b) => a.at.localeCompare(b.at));
  return [
    heading(sum(principal.amount), {
      above: `${meaning(principal)?.name ?? title} / ${record.arn}${recordedBy(principal)}`, beside: badge(...state),
      below: [record.name, record.city, record.country, record.date].filter(Boolean).join(', '),
    }),
    figures(figure('Amount', sum(principal.amount), null, { note: payer(principal) }),
      figure('Interchange', money(interchange.amount, interchange), null, { note: payer(interchange) }),
      figure('Window', window.number, null, { note: badge(...window.state) }),
      figure('Disputes', cases.length || 'None', null, { note: cases.length > 0 && `${cases.filter(isOpen).length} open` })),
    steps.length > 0 && disputeTable(steps, cases, sum),
    columns(panel('What happened', life(...events)), panel('Details', facts(['ARN', record.arn], ['Merchant', record.merchant],
      ['Category', record.mcc], ['Terminal', record.terminal], ['Entry', record.entry], ['Product', record.product],
      ['Authorisation', record.authorisation], ['RRN', record.rrn], ['Text', record.text],
      ['Scheme fees', 'Charged for the file as a whole']))),
    table('bookings', [{ ...COLUMNS.transfer, cell: (row) => link('transfer', row.id, meaning(row)?.name ?? row.id) },
      ...['amount', 'ledger', 'kind', 'from', 'to', 'time'].map((name) => COLUMNS[name])], bookings, '', { title: 'Bookings', key: recordKey }),
  ];
}

function disputeTable(steps, cases, sum) {
  const state = (step) => (!cases.includes(step) ? ['Answered', 'quiet'] : isOpen(step) ? ['Open', 'warn'] : ['Closed', 'quiet']);
  return table('disputes', [
    { title: 'Stage', text: (step) => step.stage, cell: (step) => link('transfer', step.id, step.stage) },
    { title: 'State', state: true, text: (step) => state(step)[0], cell: (step) => badge(...state(step)) },
    { title: 'Case', text: (step) => step.reference }, { title: 'Member', text: (step) => step.party },
    { title: 'Reason', text: (step) => step.reason }, { title: 'Amount', number: true, text: (step) => sum(step.amount) },
    { title: 'With the issuer', number: true, text: (step) => sum(step.withIssuer) },
    // The fee of an arbitration is charged with its decision.
    { title: 'Fee', number: true, text: (step) => (step.stage === 'arbitration' ? '' : sum(step.fee)) },
    { title: 'Reply by', time: true, text: lastDay },
  ], steps, '', { title: 'Disputes', key: (step) => step.number });
}
