// The receipt of a transfer, checked here: the signed log contains the record, and the record says what the page shows.
import { find, get, open, segment } from './api.js';
import { save } from './csv.js';
import { amount } from './format.js';
import { fromHex, toBase64 } from './keys.js';
import { isMarker } from './notes.js';
import { checkReceipt, nameAt } from './receipt-check.js';
import { amountText, partyName } from './records.js';
import { badge, h, notice } from './view.js';

/** The offset in a record of the number of its hold, all ones if it has none. */
const RELATED = 160;
const TRIES = 10;
const PAUSE_MS = 500;

/** Builds a transfer's receipt from what the ledger serves, and checks it. */
export class Receipt {
  /**
   * @param {string} path of the transfer
   * @param {() => void} changed called when {@link content} is another
   */
  constructor(path, changed) {
    Object.assign(this, { path, changed, isDue: true, found: null });
  }

  /** Starts a check, unless one runs or has reached a verdict. */
  async check(transfer) {
    if (!this.isDue) return;
    this.isDue = false;
    this.transfer = transfer;
    this.found = await check(this.path, transfer).catch((problem) => ({ reason: problem.message }));
    this.isDue = !['valid', 'invalid'].includes(this.found.verdict);
    this.changed();
  }

  get content() {
    if (this.found === null) return h('p', { class: 'quiet' }, 'Checking the receipt');
    const { payment, receipt } = this.found;
    if (!payment) return notValid('The receipt', this.found);
    const isPaid = payment.outcome === 'paid' && !isMarker(this.transfer);
    return [h('p', null, badge(`The receipt is valid${isPaid ? '' : '. It proves no payment'}`, isPaid ? 'good' : 'quiet')),
      h('p', null, `This browser checked it: the log ${payment.log} signed ${statement(payment, this.transfer)}.`),
      payment.escrow && h('p', null, `The signed terms: ${payment.escrow}.`),
      h('p', null, h('button', { class: 'small', click: () => save('receipt.tlog-proof', 'text/plain', [receipt]) }, 'Save the receipt'))];
  }
}

function statement({ outcome, amount: signed, payer, payee }, transfer) {
  if (outcome === 'refused') return `that this transfer (${amountText(transfer)}) was refused`;
  if (isMarker(transfer)) return 'this record';
  return {
    held: `that ${signed} was held on ${payer} for ${payee}`,
    'nothing moved': `that no money moved from ${payer} to ${payee}`,
    released: `that a hold of ${signed} on ${payer} for ${payee} was released`,
  }[outcome] ?? `that ${payer} paid ${signed} to ${payee}`;
}

/**
 * Only a check that was completed calls a receipt invalid.
 *
 * @param {string} name
 * @param {{verdict?: string, reason: string}} found
 */
export function notValid(name, { verdict, reason }) {
  return [verdict === 'invalid' ? notice('bad', `${name} is not valid`) : notice('warn', `${name}: cannot decide`),
    h('p', null, reason)];
}

/** A policy that trusts the keys of the log that this ledger names. */
export async function policy() {
  const keys = (await text('/log/keys')).trim().split('\n');
  return [...keys.map((key) => `log ${key}`), 'quorum none', ''].join('\n');
}

async function text(path) {
  return (await open('GET', path, undefined, AbortSignal.timeout(10_000))).text();
}

async function check(path, transfer) {
  const receipt = await build(path, transfer);
  if (receipt === null) return { reason: 'This ledger has signed no checkpoint that covers the transfer yet.' };
  const found = await checkReceipt(receipt, await policy());
  const checked = found.payment;
  const shown = `${amount(transfer.amount, transfer.scale ?? 0).replaceAll(',', '')} ${transfer.ledger}`;
  if (checked && (checked.amount.replace(' minor units of ledger', '') !== shown || checked.time !== transfer.time)) {
    return { verdict: 'invalid', reason: `The signed record says ${checked.amount} at ${checked.time}, and not what this page shows.` };
  }
  return { ...found, receipt };
}

/** The text of a receipt, as `transfer show --receipt` writes it; null while no checkpoint covers the transfer. */
async function build(path, transfer) {
  for (let tries = 0; tries < TRIES; tries++) {
    const checkpoint = await find('/log/checkpoint', text);
    const size = checkpoint?.split('\n')[1];
    const proof = checkpoint && await find(`${path}/proof?tree_size=${size}`);
    if (proof) {
      return [
        'c2sp.org/tlog-proof@v1', `extra ${toBase64(new TextEncoder().encode(JSON.stringify(await extra(transfer, proof, size))))}`,
        `index ${proof.number}`, ...proof.path.map(base64), '', checkpoint].join('\n');
    }
    await new Promise((resolve) => { setTimeout(resolve, PAUSE_MS); });
  }
  return null;
}

async function extra(transfer, proof, size) {
  const record = fromHex(proof.record);
  const resolves = record.subarray(RELATED, RELATED + 8).some((byte) => byte !== 0xff);
  const { ledgers } = await get('/v1/ledgers');
  // A refused transfer may name a ledger that does not exist.
  const ledger = ledgers.find((one) => one.code === transfer.ledger);
  const name = transfer.name ?? transfer.id;
  const hold = resolves ? await get(`/v1/transfers/${segment(transfer.pending_id)}/proof?tree_size=${size}`) : null;
  const parties = hold ? fromHex(hold.record) : record;
  return {
    record: base64(proof.record),
    id: await nameAt(record, 'id', [name, `@${transfer.submitter}/${name}`]),
    debit_account: await fullName(parties, 'debit', transfer),
    credit_account: await fullName(parties, 'credit', transfer),
    ledger: ledger && proved(await get(`/v1/ledgers/${ledger.id}/proof?tree_size=${size}`)),
    hold: hold ? proved(hold) : undefined,
  };
}

function proved(proof) {
  return { record: base64(proof.record), index: String(proof.number), path: proof.path.map(base64) };
}

const base64 = (hex) => toBase64(fromHex(hex));

/** An account's name with the scope in which everybody can check it; empty if that is unknown. */
async function fullName(record, side, transfer) {
  const shown = partyName(transfer, side);
  if (!shown || shown.startsWith('0x')) return '';
  const owner = shown.startsWith('@') ? null : (await find(`/v1/accounts/${segment(shown)}`))?.owner;
  return nameAt(record, side, [shown, `@${owner}/${shown}`, `@${transfer.submitter}/${shown}`]);
}
