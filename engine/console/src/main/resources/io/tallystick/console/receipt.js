// Receipts, checked here: the signed log holds the record, and the record says what the page shows.
import { find, get, open, segment } from './api.js';
import { amount } from './format.js';
import { fromHex, toBase64 } from './keys.js';
import { checkReceipt, factsOf, nameAt } from './receipt-check.js';
import { facts, h, save } from './view.js';

/** The offset in a record of the number of its hold, all ones if it has none. */
const RELATED = 160;
const TRIES = 10;
const PAUSE_MS = 500;

/** The receipt of a transfer, built from what the ledger serves, and checked. */
export function receiptOf(path, transfer, scale) {
  const result = h('div', { class: 'check', role: 'status' }, 'Checking the receipt');
  check(path, transfer, scale).then((found) => result.replaceChildren(...found), (problem) => {
    result.replaceChildren(...notValid('The receipt', { reason: problem.message }));
  });
  return result;
}

/** Only a check that was completed calls a receipt invalid. */
function notValid(name, { verdict, reason }) {
  return [verdict === 'invalid'
    ? h('b', { class: 'bad' }, `${name} is not valid`)
    : h('b', { class: 'warn' }, `${name}: cannot decide`), h('p', null, reason)];
}

/** A place for a receipt's file. */
export function receiptDrop() {
  const result = h('div', { role: 'status' });
  let latest;
  const read = async (file) => {
    if (!file) return;
    latest = file;
    result.replaceChildren();
    const found = await policy().then((keys) => checkReceipt(file, keys), (problem) => ({ reason: problem.message }));
    if (file !== latest) return;
    const { payment } = found;
    result.replaceChildren(...(payment === undefined ? notValid(file.name, found) : [
      h('p', { class: payment.outcome === 'paid' ? 'good' : 'warn' }, `${file.name} is valid: ${payment.outcome}`),
      facts(...factsOf(payment))]));
  };
  const zone = h('div', {
    class: 'drop',
    dragover: (event) => { event.preventDefault(); zone.classList.add('over'); },
    dragleave: () => zone.classList.remove('over'),
    drop: (event) => { event.preventDefault(); zone.classList.remove('over'); read(event.dataTransfer.files[0]); },
  }, h('label', null, 'Check a receipt: drop its file here, or choose it ',
    h('input', { type: 'file', class: 'receipt', change: (event) => read(event.target.files[0]) })), result);
  return zone;
}

/** Trusts the keys of the log that this ledger names. */
async function policy() {
  const keys = (await text('/log/keys')).trim().split('\n');
  return [...keys.map((key) => `log ${key}`), 'quorum none', ''].join('\n');
}

async function text(path) {
  return (await open('GET', path, undefined, AbortSignal.timeout(10_000))).text();
}

async function check(path, transfer, scale) {
  const receipt = await build(path, transfer);
  if (receipt === null) {
    return [h('span', { class: 'quiet' }, 'This ledger has signed no checkpoint that covers the transfer yet.')];
  }
  const found = await checkReceipt(receipt, await policy());
  const checked = found.payment;
  if (checked === undefined) {
    return notValid('The receipt', found);
  }
  const shown = `${amount(transfer.type === 'transfer_refused' ? transfer.requested_amount : transfer.amount, scale).replaceAll(',', '')} ${transfer.ledger}`;
  if (checked.amount.replace(' minor units of ledger', '') !== shown || checked.time !== transfer.time) {
    const reason = `The signed record says ${checked.amount} at ${checked.time}, and not what this page shows.`;
    return notValid('The receipt', { verdict: 'invalid', reason });
  }
  return [h('b', { class: 'good' }, 'The receipt is valid'),
    h('p', null, `This browser checked it: the log ${checked.log} signed a record of ${checked.amount} from ${checked.payer} to ${checked.payee}.`),
    h('button', { class: 'small', click: () => save('receipt.tlog-proof', 'text/plain', [receipt]) }, 'Save the receipt')];
}

/** The text of a receipt, as `transfer --receipt` writes it; null while no checkpoint covers the transfer. */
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
  return {
    record: base64(proof.record),
    id: await nameAt(record, 'id', [name, `@${transfer.submitter}/${name}`]),
    debit_account: await fullName(transfer.debit_account_id),
    credit_account: await fullName(transfer.credit_account_id),
    ledger: ledger && await proved(`/v1/ledgers/${ledger.id}/proof?tree_size=${size}`),
    hold: resolves ? await proved(`/v1/transfers/${segment(transfer.pending_id)}/proof?tree_size=${size}`) : undefined,
  };
}

async function proved(path) {
  const proof = await get(path);
  return { record: base64(proof.record), index: String(proof.number), path: proof.path.map(base64) };
}

const base64 = (hex) => toBase64(fromHex(hex));

/** An account's name with its owner's scope, in which everybody can check it. */
async function fullName(shown) {
  if (/^(@|0x)/.test(shown)) return shown.startsWith('@') ? shown : '';
  const account = await find(`/v1/accounts/${segment(shown)}`);
  return account?.owner ? `@${account.owner}/${shown}` : shown;
}
