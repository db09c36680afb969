// Checks receipts of payments offline, like `tallystick receipt verify`. Used by receipt.html and by the console.
import {
  ReceiptError, equal, fromBase64, hex, normal, readCheckpoint, readNote, readPolicy, refuse, require, sha256, utf8,
  view, vouch,
} from './receipt-trust.js';

const FIRST_LINE = 'c2sp.org/tlog-proof@v1';
const FILE_BYTES_MAX = 1 << 20;
const RECORD_BYTES = 176;
const HASH_BYTES = 32;
const PATH_MAX = 63;

// Offsets in a stored record, little-endian (docs/reference/record-layouts.md).
const AT = {
  id: 0, debit: 16, credit: 32, amount: 48, terms: 64, userData128: 80, timeout: 108, ledger: 112, flags: 118,
  timestamp: 120, actualAmount: 128, related: 160, result: 168, type: 172, code: 16, scale: 32,
};
const LEDGER_DECLARED = 1;
const TRANSFER_CREATED = 3;
const TRANSFER_REFUSED = 4;
const PENDING_EXPIRED = 5;
const PENDING = 2;
const VOID = 8;
const ESCROW = 512;
const HASHLOCK = 1024;

// Results of transfers that are refused but recorded.
const REFUSALS = {
  21: 'debit_account_not_found', 22: 'credit_account_not_found', 25: 'pending_transfer_not_found',
  54: 'exceeds_credits', 55: 'exceeds_debits', 65: 'debit_account_already_closed',
  66: 'credit_account_already_closed', 1000: 'ledger_not_found',
};

// --- proofs (RFC 6962) ---

async function proves(record, index, path, checkpoint) {
  if (index >= checkpoint.size) {
    return false;
  }
  let hash = await sha256(Uint8Array.of(0), record);
  let node = index;
  let last = checkpoint.size - 1n;
  for (const sibling of path) {
    if (last === 0n) {
      return false;
    }
    if ((node & 1n) === 1n || node === last) {
      hash = await sha256(Uint8Array.of(1), sibling, hash);
      while ((node & 1n) === 0n && node !== 0n) {
        node >>= 1n;
        last >>= 1n;
      }
    } else {
      hash = await sha256(Uint8Array.of(1), hash, sibling);
    }
    node >>= 1n;
    last >>= 1n;
  }
  return last === 0n && equal(hash, checkpoint.root);
}

/** Without the blank lines before it and the spaces at line ends that copying adds; no signed line has those. */
function trimmed(text) {
  return normal(normal(text).replace(/(?<! ) +(?=\n)/g, '').replace(/^\n+/, ''));
}

function readProof(text) {
  const end = text.indexOf('\n\n');
  const lines = text.slice(0, Math.max(0, end)).split('\n');
  if (end < 0 || lines[0] !== FIRST_LINE) {
    refuse('proof_malformed', `This is not a receipt: it does not start with ${FIRST_LINE}, or is incomplete.`);
  }
  let at = 1;
  let extra = new Uint8Array(0);
  if (lines[at]?.startsWith('extra ')) {
    extra = fromBase64(lines[at].slice('extra '.length)) ?? refuse('proof_malformed', 'Line 2 cannot be read.');
    at++;
  }
  const index = /^index (0|[1-9][0-9]{0,18})$/.exec(lines[at] ?? '');
  if (index === null || BigInt(index[1]) >= 1n << 63n) {
    refuse('proof_malformed', 'The line "index …" is missing.');
  }
  const path = lines.slice(at + 1).map(fromBase64);
  if (path.length > PATH_MAX || path.some((hash) => hash?.length !== HASH_BYTES)) {
    refuse('proof_malformed', 'The proof has a line that is not a hash.');
  }
  return {extra, index: BigInt(index[1]), path, note: readNote(text.slice(end + 2))};
}

// --- payments ---

function readExtra(bytes) {
  const record = (json) => {
    const read = fromBase64(json.record);
    require(read?.length === RECORD_BYTES, 'a record');
    return read;
  };
  const proved = (json) => {
    if (json === undefined) {
      return null;
    }
    const path = json.path.map(fromBase64);
    require(typeof json.index === 'string' && /^[0-9]{1,18}$/.test(json.index), 'an index');
    require(path.every((hash) => hash?.length === HASH_BYTES), 'a path');
    return {record: record(json), index: BigInt(json.index), path};
  };
  const name = (text = '') => {
    require(typeof text === 'string', 'a name');
    return text;
  };
  try {
    const json = JSON.parse(new TextDecoder('utf-8', {fatal: true}).decode(bytes));
    return {
      record: record(json),
      id: name(json.id),
      debit: name(json.debit_account),
      credit: name(json.credit_account),
      ledger: proved(json.ledger),
      hold: proved(json.hold),
    };
  } catch {
    return refuse('receipt_malformed', 'The file is a log proof, but not of a Tallystick payment.');
  }
}

/** A 128-bit id of a record, whose lower 64 bits stand first. */
function idAt(record, at) {
  const data = view(record);
  return (data.getBigUint64(at + 8, true) << 64n) | data.getBigUint64(at, true);
}

const NAME = /^[\p{L}0-9][\p{L}\p{Mn}\p{Mc}0-9._:/-]*$/u;

/** Letters that are invisible, which would make two names look the same. */
const UNSEEN = /[\u115f\u1160\u3164\uffa0]/u;

async function hashedId(scope, name) {
  const hash = await sha256(utf8.encode(`tallystick:${scope}:${name}`));
  return BigInt(`0x${hex(hash.subarray(0, 16))}`);
}

/** The id that a name stands for (docs/build/http.md); null if the text is none. */
async function idOf(text) {
  const scoped = /^@([A-Za-z0-9-]{0,32})\/(.*)$/s.exec(text);
  const scope = scoped === null ? '' : scoped[1];
  const rest = scoped === null ? text : scoped[2];
  const isUuid = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(rest);
  if (isUuid || /^[0-9]{1,39}$/.test(rest)) {
    const number = isUuid ? BigInt(`0x${rest.replaceAll('-', '')}`) : BigInt(rest);
    const isFixed = scope === '' || number === 0n || number === (1n << 128n) - 1n;
    return isFixed ? number : hashedId(scope, number.toString());
  }
  if (/^0x[0-9a-f]*$/i.test(rest)) {
    return scoped === null && rest.length === 34 ? BigInt(rest) : null;
  }
  const name = rest.normalize('NFC');
  return NAME.test(name) && !UNSEEN.test(name) && utf8.encode(name).length <= 64 ? hashedId(scope, name) : null;
}

/** The first of some names that stands for the id in a field (id, debit, credit) of a record; empty if none does. */
export async function nameAt(record, field, names) {
  for (const name of names) {
    if ((await idOf(name)) === idAt(record, AT[field])) {
      return name;
    }
  }
  return '';
}

/** The name that a receipt gives an id of its record, or else the id. */
async function named(record, field, name) {
  if ((await nameAt(record, field, [name])) !== name) {
    refuse('name_differs', `The record is not about ${name}.`);
  }
  return name === '' ? `0x${idAt(record, AT[field]).toString(16).padStart(32, '0')}` : name;
}

function outcomeOf(record) {
  const type = view(record).getUint16(AT.type, true);
  const flags = view(record).getUint16(AT.flags, true);
  if (type === TRANSFER_REFUSED) {
    return 'refused';
  }
  if (type === PENDING_EXPIRED || (type === TRANSFER_CREATED && (flags & VOID) !== 0)) {
    return 'released';
  }
  if (type !== TRANSFER_CREATED) {
    return 'no payment';
  }
  if ((flags & PENDING) !== 0) {
    return 'held';
  }
  return view(record).getBigInt64(AT.actualAmount, true) === 0n ? 'nothing moved' : 'paid';
}

function amountOf(record, outcome, ledger, number) {
  const at = outcome === 'refused' ? AT.amount : AT.actualAmount;
  const digits = view(record).getBigInt64(at, true).toString();
  if (ledger === null) {
    return `${digits} minor units of ledger ${number}`;
  }
  const scale = view(ledger.record).getUint32(AT.scale, true);
  const code = new TextDecoder().decode(ledger.record.subarray(AT.code, AT.code + 16)).replace(/\0+$/, '');
  const padded = digits.padStart(scale + 1, '0');
  const whole = padded.slice(0, padded.length - scale);
  return `${scale === 0 ? whole : `${whole}.${padded.slice(-scale)}`} ${code}`;
}

const hasFlag = (record, flag) => (view(record).getUint16(AT.flags, true) & flag) !== 0;

/** The terms of an escrow in words; null for any other record. */
function escrowOf(record) {
  const held = `held for up to ${view(record).getUint32(AT.timeout, true)} s`;
  if (hasFlag(record, HASHLOCK)) {
    return `${held}, released by the secret with the SHA-256 ${hex(record.subarray(AT.terms, AT.terms + HASH_BYTES))}`;
  }
  const agent = idAt(record, AT.terms).toString(16).padStart(32, '0');
  return hasFlag(record, ESCROW) ? `${held}, released by the agent 0x${agent}` : null;
}

/** A hash lock has half of its condition in place of `user_data_128`. */
const documentOf = (record) => (hasFlag(record, HASHLOCK) ? 0n : idAt(record, AT.userData128));

function timeOf(record) {
  const nanos = view(record).getBigUint64(AT.timestamp, true);
  const fraction = (nanos % 1_000_000_000n).toString().padStart(9, '0');
  return new Date(Number(nanos / 1_000_000_000n) * 1000).toISOString().replace('.000Z', `.${fraction}Z`);
}

/** Refuses the records of a receipt unless the signed log contains them and they belong together. */
async function proveRecords({record, hold, ledger}, proof, checkpoint) {
  const isInLog = (one) => proves(one.record, one.index, one.path, checkpoint);
  if (!(await isInLog({record, index: proof.index, path: proof.path}))) {
    refuse('record_not_in_log', 'The signed log does not contain this record at its position.');
  }
  if (hold !== null && !(view(record).getBigUint64(AT.related, true) === hold.index && (await isInLog(hold)))) {
    refuse('hold_not_in_log', "The signed log does not contain the payment's hold.");
  }
  const isLedger =
    ledger === null ||
    (view(ledger.record).getUint16(AT.type, true) === LEDGER_DECLARED &&
      view(ledger.record).getUint32(AT.ledger, true) === view(hold?.record ?? record).getUint32(AT.ledger, true) &&
      (await isInLog(ledger)));
  if (!isLedger) {
    refuse('ledger_not_in_log', "The signed log does not contain the payment's ledger.");
  }
}

async function checked(receipt, policy) {
  if (globalThis.crypto?.subtle === undefined) {
    refuse('webcrypto_missing', 'Browsers only verify signatures on pages from a local file or over HTTPS.');
  }
  const trusted = await readPolicy(await textOf(policy));
  const proof = readProof(trimmed(await textOf(receipt)));
  const checkpoint = readCheckpoint(proof.note.text);
  const {witnesses, isMet} = await vouch(trusted, proof.note, checkpoint);
  const extra = readExtra(proof.extra);
  await proveRecords(extra, proof, checkpoint);
  const {record} = extra;
  // A post or void may omit accounts, ledger and user data, which are then those of its hold.
  const inherited = extra.hold?.record ?? record;
  const outcome = outcomeOf(record);
  const result = view(record).getUint32(AT.result, true);
  const payment = {
    outcome,
    because: outcome === 'refused' ? (REFUSALS[result] ?? `result ${result}`) : null,
    id: await named(record, 'id', extra.id),
    payer: await named(inherited, 'debit', extra.debit),
    payee: await named(inherited, 'credit', extra.credit),
    amount: amountOf(record, outcome, extra.ledger, view(inherited).getUint32(AT.ledger, true)),
    time: timeOf(record),
    log: checkpoint.origin,
    witnesses,
    escrow: escrowOf(inherited),
    document: documentOf(record) || documentOf(inherited),
  };
  if (!isMet) {
    refuse('ml_dsa_needed', 'Under this policy the receipt needs an ML-DSA signature, which this page does not ' +
      'verify. Use "tallystick receipt verify".');
  }
  return payment;
}

/** A text as it is, or that of a file in UTF-8, or in UTF-16 with a byte order mark. */
async function textOf(source) {
  if (typeof source === 'string') {
    return source;
  }
  if (source.size > FILE_BYTES_MAX) {
    refuse('file_too_large', `${source.name} is larger than 1 MiB, so it is neither a receipt nor a policy.`);
  }
  const bytes = new Uint8Array(await source.arrayBuffer());
  return new TextDecoder({fffe: 'utf-16le', feff: 'utf-16be'}[hex(bytes.subarray(0, 2))] ?? 'utf-8').decode(bytes);
}

/** Codes that say nothing about the receipt. */
const UNDECIDED = new Set(['ml_dsa_needed', 'ed25519_missing', 'webcrypto_missing', 'policy_malformed']);

/** Codes that a file may have earned on its way. */
const GARBLED = new Set(['proof_malformed', 'note_malformed']);
const REMEDY = ' If a mail program or editor has wrapped lines or replaced dashes, use the original file.';

/** Characters with which a name could break or reorder the message that quotes it. */
const HIDDEN = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu;

/**
 * Checks a receipt. Only a valid one has a `payment`, so no page can show what was not verified.
 *
 * @param {string|File} receipt a .tlog-proof file
 * @param {string|File} policy a tlog-policy file: whom the reader trusts
 * @returns `verdict` (valid, invalid, undecided), with `payment` if valid, and otherwise `code` and `reason`. A payment
 *     has `outcome` (paid, held, refused, released, nothing moved, no payment), `because` for a refusal, `id`,
 *     `payer`, `payee`, `amount`, `escrow`, `time`, `log` and `witnesses` ({name, time in seconds since 1970})
 */
export async function checkReceipt(receipt, policy) {
  try {
    return {verdict: 'valid', payment: await checked(receipt, policy)};
  } catch (problem) {
    const isOurs = problem instanceof ReceiptError;
    const verdict = isOurs && !UNDECIDED.has(problem.code) ? 'invalid' : 'undecided';
    const reason = problem.message.replace(HIDDEN, '?') + (GARBLED.has(problem.code) ? REMEDY : '');
    return {verdict, code: isOurs ? problem.code : problem.name, reason};
  }
}

function witnessText({name, time}) {
  const date = new Date(time * 1000);
  return time === 0 || Number.isNaN(date.getTime()) ? name : `${name} at ${date.toISOString().replace('.000Z', 'Z')}`;
}

/** Pairs of name and text that describe a `payment`. The texts are untrusted: never insert them as markup. */
export function factsOf(payment) {
  return [
    ...(payment.because === null ? [] : [['Because', payment.because]]),
    ...(payment.outcome === 'no payment' ? [] : [
      ['Transfer', payment.id], ['Payer', payment.payer], ['Payee', payment.payee], ['Amount', payment.amount],
    ]),
    ...(payment.escrow === null ? [] : [['Escrow', payment.escrow]]),
    ['Time', payment.time], ['Signed by', payment.log],
    ['Witnessed by', payment.witnesses.map(witnessText).join(', ') || 'no verified witness'],
  ];
}

/**
 * Whether a `payment` references a document.
 *
 * @param {ArrayBuffer} document its bytes
 */
export async function isAbout(payment, document) {
  return BigInt(`0x${hex((await sha256(new Uint8Array(document))).subarray(0, 16))}`) === payment.document;
}
