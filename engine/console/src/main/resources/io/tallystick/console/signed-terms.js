// Every term of a statement in words. Nothing is rounded or abridged, since an approver signs exactly this.
import { isEvidence, noteText } from './evidence.js';
import { amount, duration, money } from './format.js';
import { meaning } from './notes.js';
import { ANY_AMOUNT } from './records.js';
import { badge, h, link, table } from './view.js';

const ANY = BigInt(ANY_AMOUNT);
const BALANCING = { balancing_debit: 'is available', balancing_credit: 'the payee can take' };
const CLOSING = { closing_debit: ", and closes the payer's account", closing_credit: ", and closes the payee's account" };

/** @typedef {(page: string, id: string, text: string) => import('./dom.js').Content} Refer shows an account or a hold */

/**
 * The amount that a row asks for, which for a balancing transfer is only a maximum.
 *
 * @param {{amount: string | bigint, flags?: string[], ledger: string, scale?: number}} row
 */
export function askedAmount(row) {
  const limits = (row.flags ?? []).map((flag) => BALANCING[flag]).filter(Boolean).join(' and ');
  if (!limits) return money(row.amount, row);
  return `all that ${limits}${BigInt(row.amount) === ANY ? ` in ${row.ledger}` : `, up to ${money(row.amount, row)}`}`;
}

/** @param {number} [timeout] of a hold, in seconds */
export const lifetime = (timeout) => (timeout ? `for ${duration(timeout)}` : 'without expiry');

function effect(row, refer) {
  const isVoid = row.flags.includes('void_pending_transfer');
  if (row.resolves) {
    return [isVoid ? 'Nothing is paid: void of ' : row.amount === 0n ? 'Nothing is paid: post of 0 for ' : 'Payment out of ', 'the hold ',
      refer('transfer', row.pending, row.hold?.name ?? row.pending), row.hold && ` of ${money(row.hold.amount, row.hold)}`];
  }
  if (row.refunds) return ['Refund of the transfer ', refer('transfer', row.data128, row.refunds)];
  if (row.isRefundMarker) return 'Marker of the refund: nothing is paid';
  const closes = row.flags.map((flag) => CLOSING[flag]);
  const lasts = lifetime(row.timeout);
  if (row.agent) return [`Escrow ${lasts}, released by the agent `, refer('accounts', row.agent, row.agentName), closes];
  if (row.condition) return [`Escrow ${lasts}, released by the secret with the SHA-256 `, h('code', { class: 'long' }, row.condition), closes];
  if (row.flags.includes('pending')) return [`Hold ${lasts}`, closes];
  const known = meaning({ ...row, debit_account_id: row.from, credit_account_id: row.to });
  return [known?.name ?? (BigInt(row.amount) === 0n ? 'Transfer of 0: nothing is paid' : 'Payment'), closes];
}

/** A note is signed only if the row's `user_data_128` is its digest. */
const marked = (text, isSigned) => text && [text, ' ', isSigned ? badge('Signed by its digest', 'good') : badge('Not signed')];

const payer = (row, refer) => row.from && refer('accounts', row.fromId, row.from);
const payee = (row, refer) => row.to && refer('accounts', row.toId, row.to);

/** A hash lock has half of its condition in place of `user_data_128`. */
function references(row) {
  return [['Id', row.id], ['User data 128', row.condition ? 0 : row.data128], ['User data 64', row.data64], ['User data 32', row.data32]]
    .filter(([, value]) => BigInt(value) !== 0n).map(([name, value]) => [name, h('code', { class: 'long' }, String(value))]);
}

/**
 * The terms of one transfer, as pairs for `facts`.
 *
 * @param {object} row of `decode` in approvals.js
 * @param {Refer} [refer]
 */
export function transferTerms(row, refer = link) {
  return [['Kind', effect(row, refer)], ['Amount', row.shown], ['Payer', payer(row, refer)], ['Payee', payee(row, refer)],
    ['Code', row.code || null], ['Note', marked(noteText(row.note), row.isNoteSigned)], ['Name', marked(row.name, false)], ...references(row)];
}

/**
 * The terms of linked transfers, one row each.
 *
 * @param {string} id of the chain
 * @param {object[]} rows of `decode` in approvals.js
 */
export function chainTerms(id, rows) {
  const column = (title, cell) => ({ title, text: (row) => h('span', null, cell(row, link)).textContent, cell: (row) => cell(row, link) });
  const whole = (...content) => h('span', { class: 'whole' }, content);
  return table(`chain-${id.slice(2, 10)}`, [
    column('Kind', effect), { title: 'Amount', number: true, text: (row) => row.shown }, column('Payer', payer), column('Payee', payee),
    { title: 'Code', number: true, text: (row) => row.code },
    { title: 'Note', text: (row) => row.note, cell: (row) => row.note && whole(marked(isEvidence(row) ? 'Shown above' : noteText(row.note), row.isNoteSigned)) },
    column('References', (row) => whole(marked(row.name, false), references(row).map(([name, value]) => h('small', null, ` ${name} `, value)))),
  // An approver signs every row, so none is hidden on a further page.
  ], rows, '', { key: (row) => row.index, pageRows: rows.length });
}

/**
 * The terms of a policy, as pairs for `facts`.
 *
 * @param {object} request of `decode` in approvals.js
 */
export function policyTerms({ signed: { policy }, ledger, scale, counterparties }) {
  const sum = (minor) => (scale === undefined ? `${amount(minor, 0)} minor units` : money(minor, { ledger, scale }));
  const approvals = (number) => (number ? `${number} ${number === 1 ? 'approval' : 'approvals'}` : 'no approval');
  const lines = (texts) => texts.map((text) => h('div', null, text));
  const names = Object.entries(policy.keyNames ?? {}).map(([id, name]) => `${id.slice(2)}: ${name}`);
  return [['Version', String(policy.version)], ['Frozen', policy.frozen ? 'yes, nothing is debited' : 'no'],
    ['Largest transfer', policy.transferMax === ANY ? 'no limit' : sum(policy.transferMax)],
    ...policy.windows.map((one) => [`In any ${duration(one.seconds)}`,
      `${one.amountMax === ANY ? 'any amount' : `at most ${sum(one.amountMax)}`}, `
      + `in ${one.countMax === ANY ? 'any number of' : `at most ${one.countMax}`} transfers`]),
    policy.windows.length === 0 && ['Limits over time', 'none'],
    ['May be credited', counterparties.length ? lines(counterparties) : 'any account'],
    ['A transfer needs', approvals(policy.approvals)],
    ['Approval threshold', `above ${sum(policy.approvalsAbove)}, and at any amount to close an account or end an escrow`],
    ['A change of the policy needs', approvals(policy.changeApprovals)],
    ['A request expires after', duration(policy.approvalSeconds)],
    ['Approvers', policy.approvers.length ? lines(policy.approvers.map((id) => id.slice(2))) : 'none'],
    ['Approvals count', policy.distinctParticipants ? 'once per participant' : 'once per person'],
    ['Names of keys', names.length > 0 && lines(names)]];
}
