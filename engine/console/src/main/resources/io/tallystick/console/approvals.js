// Requests that wait for approval, and exactly what an approval or a decline signs.
import { find, get, ifAllowed, ledgersOf, post, segment, withQuery } from './api.js';
import { amount, fromNow, money, span, time } from './format.js';
import { digestId, findTransfer } from './ids.js';
import { fromBase64, openKey, sign } from './keys.js';
import { keyInput } from './keyring.js';
import { meaning } from './notes.js';
import { accountLink, shortId } from './records.js';
import { readStatement } from './statement.js';
import { allClear, badge, facts, h, heading, link, notice, panel, table, todo } from './view.js';

export const title = 'Approvals';
const LIVE_MS = 3000;
const ANY = 2n ** 63n - 1n;
const DECLINE = new TextEncoder().encode('tallystick decline\n');
const CONFIRMATIONS = {
  approvals: ['An approval cannot be withdrawn.', 'main', 'Sign the approval'],
  declines: ['A decline ends this request. Its requester can only make a new one.', 'danger', 'Decline for good'],
};

/** The list has at most so many requests of one account. */
const EACH_MAX = 100;
const SHOWN_MAX = 200;
const REASON_CHARS_MAX = 200;

/**
 * The waiting requests, each with its `account`.
 *
 * @returns {Promise<{waiting: object[], isCut: boolean, silent: string[]}>} `silent` names accounts that did not respond
 */
export async function waitingRequests() {
  const found = { waiting: [], isCut: false, silent: [] };
  let cursor = null;
  do {
    const part = await get(withQuery('/v1/approvals', { cursor }));
    found.waiting.push(...part.accounts.flatMap((one) => one.waiting.map((request) => ({ ...request, account: one.account }))));
    found.silent.push(...part.unanswered, ...(part.others_unanswered ? ['accounts of other participants'] : []));
    found.isCut ||= part.accounts.some((one) => one.waiting.length >= EACH_MAX);
    cursor = part.cursor;
  } while (cursor && found.waiting.length < SHOWN_MAX);
  return { ...found, isCut: found.isCut || Boolean(cursor) };
}

/** @param {import('./live.js').Page} page */
export function show(page) {
  const decoded = new Map();
  const state = { found: null, answer: null, confirming: null, isBusy: false };
  const draw = (changes) => page.draw(content(Object.assign(state, changes), { draw, decide }));
  const decide = async (request, verb) => {
    const reason = typedReason();
    draw({ isBusy: true, confirming: null });
    const [tone, text] = await submit(request, verb, reason);
    draw({ answer: [tone, `${subject(request)} at ${accountName(request)}: ${text}`] });
    // Until the list is read again, the next request could move under the pointer.
    page.refresh();
  };
  page.live(LIVE_MS, async () => {
    const found = await waitingRequests();
    for (const one of found.waiting) {
      if (!decoded.has(one.statement)) decoded.set(one.statement, await decode(one));
      Object.assign(one, decoded.get(one.statement));
    }
    return found;
  }, (found) => draw({ found, isBusy: false }));
}

/** Reads the signed bytes, and looks up the names and ledgers of the ids in them. */
export async function decode(request) {
  const bytes = fromBase64(request.statement);
  const signed = await readStatement(bytes).catch((problem) => ({ fault: problem.message }));
  const accountOf = (id) => ifAllowed(find(`/v1/accounts/${segment(id)}`));
  const nameOf = async (id) => id && (request.names?.[id] ?? (await accountOf(id))?.id ?? id);
  if (signed.policy) {
    const ledger = (await accountOf(request.account))?.ledger;
    const scale = (await ledgersOf([ledger])).get(ledger)?.scale;
    return { bytes, signed, ledger, scale, counterparties: await Promise.all(signed.policy.counterparties.map(nameOf)) };
  }
  const ledgers = await ledgersOf((signed.transfers ?? []).filter((row) => !row.resolves).map((row) => row.ledger));
  const rows = await Promise.all((signed.transfers ?? []).map(async (row, i) => {
    const { name, note } = request.legs?.[i] ?? request;
    // A post or void inherits its accounts and ledger from the hold that it names.
    const hold = row.resolves ? await ifAllowed(findTransfer(row.pending)) : null;
    const of = hold ?? { ledger: ledgers.get(row.ledger)?.code ?? row.ledger, scale: ledgers.get(row.ledger)?.scale };
    const isWhole = row.amount === null || (row.amount === 0n && row.flags.includes('void_pending_transfer'));
    const party = (id) => (BigInt(id) === 0n ? null : nameOf(id));
    return {
      ...row, index: i, name, note, hold, ledger: of.ledger, agent: await nameOf(row.agent),
      isNoteSigned: Boolean(note) && !row.condition && await digestId(note) === row.data128,
      from: hold?.debit_account_id ?? await party(row.debit), to: hold?.credit_account_id ?? await party(row.credit),
      shown: !isWhole ? money(row.amount, of) : hold ? money(hold.amount, hold) : 'all that is held',
    };
  }));
  return { bytes, signed, rows };
}

function content(state, actions) {
  const { waiting, isCut, silent } = state.found;
  return [
    heading(title, { below: 'Amounts, accounts and terms are read from the bytes that your key signs.',
      actions: h('a', { class: 'button', href: '#/requests' }, 'Past requests') }),
    h('div', { class: 'stack', role: 'status' }, state.answer && notice(...state.answer)),
    !openKey() && waiting.length > 0 && panel('Open your key to approve or decline', keyInput()),
    silent.length > 0 && notice('warn', `Unknown, because they did not respond in time: ${silent.join(', ')}.`),
    isCut && notice('info', `${waiting.length} requests are shown, the oldest of each account. More appear as these are decided.`),
    waiting.map((request) => card(request, state, actions)),
    waiting.length + silent.length === 0 && allClear('Nothing waits for approvals'),
  ];
}

const accountName = ({ account, names }) => names?.[account] ?? account;
const subject = ({ signed, rows }) =>
  (signed.policy ? 'Change of the policy' : rows.length > 1 ? `${rows.length} linked transfers` : rows[0].shown);

function card(request, state, actions) {
  const { signed, rows, statement } = request;
  if (signed.fault) return todo({ title: request.account, urgent: true, key: statement }, h('p', { class: 'bad' }, signed.fault));
  const key = request.requester_key ?? request.proposed_by;
  return todo({ key: statement, title: [subject(request), ' at ', accountLink(accountName(request)), ' ', badge(`${request.approvals_counted} of ${request.approvals_needed} approvals`, 'warn')] },
    facts(...(signed.policy ? policyFacts(request) : rows.length === 1 ? transferFacts(rows[0]) : []),
      ['Requested by', key ? [request.requester_name && `${request.requester_name} of `, request.requester ?? 'the operator', ', key ', h('code', null, key)] : 'Unknown: the request was not signed'],
      ['Requested', time(request.opened_at)], ['Expires', `${time(request.expires_at)}, ${fromNow(request.expires_at)}`]),
    rows?.length > 1 && chainTable(signed.id, rows),
    h('details', null, h('summary', null, 'The signed bytes'), h('code', null, statement)),
    buttons(request, state, actions));
}

function buttons(request, state, { draw, decide }) {
  const key = openKey();
  const button = (style, text, click) => h('button', { class: style, 'data-key': text, disabled: !key || state.isBusy, click }, text);
  const ask = (verb) => () => draw({ confirming: { statement: request.statement, verb } });
  // The next request moves under the pointer once this one is decided, so a single click decides nothing.
  if (state.confirming?.statement === request.statement) {
    const { verb } = state.confirming;
    const [warning, style, text] = CONFIRMATIONS[verb];
    return h('div', { class: 'actions' }, warning, verb === 'declines' && reasonInput(),
      button(style, text, () => decide(request, verb)), button('cancel', 'Back', () => draw({ confirming: null })));
  }
  return h('div', { class: 'actions' },
    request.approved.some((one) => one.key === key?.id) ? h('span', { class: 'good' }, 'You have approved it.')
      : button('main', 'Approve', ask('approvals')),
    button('danger', 'Decline', ask('declines')));
}

/** Asks for the reason of a decline. A page has one such field at most. */
export const reasonInput = () => h('label', { 'data-key': 'reason' }, 'Reason, for the requester (optional) ',
  h('input', { name: 'decline_reason', maxlength: REASON_CHARS_MAX, autocomplete: 'off' }));

/** Undefined if it is blank, or not asked for. */
export const typedReason = () => document.querySelector('[name=decline_reason]')?.value.trim() || undefined;

/** @returns {Promise<[import('./view.js').Tone, string]>} */
export async function submit({ account, signed, bytes }, verb, reason) {
  const isDecline = verb === 'declines';
  const key = openKey();
  try {
    const { state, result } = await post(`/v1/accounts/${segment(account)}/${verb}/${signed.id}`,
      { key: key.id, reason, signature: await sign(key, isDecline ? Uint8Array.from([...DECLINE, ...bytes]) : bytes) });
    if (state === 'declined') return ['info', 'Declined. The request has ended.'];
    if (isDecline) return ['bad', `Not declined: the request is already ${state}.`];
    if (state === 'waiting') return ['good', 'Approved. It waits for more approvals.'];
    if (signed.policy) return ['good', 'Approved, and in effect.'];
    if (state === 'settled') return ['good', 'Approved, and settled.'];
    return ['bad', `Approved, but refused: ${result?.startsWith('exists') ? 'another transfer has taken its place. Nothing was booked.' : result}`];
  } catch (problem) {
    const word = isDecline ? 'declined' : 'approved';
    return problem.status >= 400 && problem.status < 500 ? ['bad', `Not ${word}: ${problem.message}`]
      : ['warn', `It is unknown whether the request was ${word}. ${problem.message} If it is still listed, try again.`];
  }
}

/** The effect of a signed row, with the terms of an escrow. */
function effect(row) {
  if (row.resolves) {
    return [row.flags.includes('void_pending_transfer') ? 'Nothing is paid: void of ' : 'Payment out of ', 'the hold ',
      link('transfer', row.pending, shortId(row.hold?.name ?? row.pending)), row.hold && ` of ${money(row.hold.amount, row.hold)}`];
  }
  const others = row.flags.filter((flag) => flag !== 'linked' && flag !== 'pending').map((flag) => `, ${flag}`);
  const lasts = row.timeout ? `for ${span(row.timeout)}` : 'without expiry';
  if (row.agent) return [`Escrow ${lasts}, released by the agent `, accountLink(row.agent), others];
  if (row.condition) return [`Escrow ${lasts}, released by the secret with the SHA-256 `, h('code', { class: 'long' }, row.condition), others];
  const known = meaning({ ...row, debit_account_id: row.from, credit_account_id: row.to });
  return [row.flags.includes('pending') ? `Hold ${lasts}` : known?.name ?? 'Payment', others];
}

/** A note is signed only if the row's `user_data_128` is its digest. */
const marked = (text, isSigned) => text && [text, ' ', isSigned ? badge('Signed by its digest', 'good') : badge('Not signed')];

function transferFacts(row) {
  return [['Kind', effect(row)], ['Amount', row.shown], ['Payer', accountLink(row.from)], ['Payee', accountLink(row.to)],
    ['Code', row.code || null], ['Note', marked(row.note, row.isNoteSigned)], ['Name', marked(row.name, false)]];
}

function chainTable(id, rows) {
  const plain = (parts) => h('span', null, parts).textContent;
  return table(`chain-${id.slice(2, 10)}`, [
    { title: 'Kind', text: (row) => plain(effect(row)), cell: effect },
    { title: 'Amount', number: true, text: (row) => row.shown },
    { title: 'Payer', text: (row) => row.from, cell: (row) => accountLink(row.from) },
    { title: 'Payee', text: (row) => row.to, cell: (row) => accountLink(row.to) },
    { title: 'Code', number: true, text: (row) => row.code },
    { title: 'Note', text: (row) => row.note, cell: (row) => h('span', { class: 'whole' }, marked(row.note, row.isNoteSigned)) },
    { title: 'Name', text: (row) => row.name, cell: (row) => marked(row.name, false) },
  // An approver signs every row, so none is hidden on a further page.
  ], rows, '', { key: (row) => row.index, pageRows: rows.length });
}

function policyFacts({ signed: { policy }, ledger, scale = 0, counterparties }) {
  const limit = (minor) => (minor === ANY ? 'no limit' : amount(minor, scale));
  return [['Amounts', ledger ? `in ${ledger}` : 'in minor units'], ['Version', String(policy.version)],
    ['Frozen', policy.frozen && 'yes, nothing is debited'], ['Largest transfer', limit(policy.transferMax)],
    ...policy.windows.map((one) => [`In ${span(Number(one.seconds))}`,
      `${limit(one.amountMax)}, ${one.countMax === ANY ? 'any number of' : one.countMax} transfers`]),
    ['May be credited', counterparties.join(', ') || 'any account'],
    ['Approvals', policy.approvals ? `${policy.approvals}, above ${amount(policy.approvalsAbove, scale)}` : 'none: no second person is needed'],
    ['Approvers', policy.approvers.map((id) => id.slice(2)).join(', ')],
    ['Names', Object.entries(policy.keyNames ?? {}).map(([id, name]) => `${name} (${id.slice(2)})`).join(', ')],
    ['Approvals count', policy.distinctParticipants ? 'once per participant' : 'once per key'],
    ['To change it', `${policy.changeApprovals} approvals`]];
}
