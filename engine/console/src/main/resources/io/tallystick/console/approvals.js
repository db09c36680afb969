// Requests that wait for approval, and exactly what an approval or a decline signs.
import { decision } from './action-words.js';
import { find, get, ifAllowed, ledgersOf, post, segment, withQuery } from './api.js';
import { evidenceNotice, summary } from './evidence.js';
import { fromNow, money, time } from './format.js';
import { digestId, findTransfer } from './ids.js';
import { fromBase64, openKey, sign } from './keys.js';
import { keyInput } from './keyring.js';
import { accountName, isPosted, partyName, resultText, usesUpId } from './records.js';
import { isPartWithMarker } from './reversals.js';
import { mayApprove } from './rights.js';
import { askedAmount, chainTerms, policyTerms, transferTerms } from './signed-terms.js';
import { readStatement } from './statement.js';
import { allClear, badge, facts, h, heading, link, notice, panel, todo } from './view.js';

export const title = 'Approvals';
const LIVE_MS = 3000;
const DECLINE = new TextEncoder().encode('tallystick decline\n');
const CONFIRMATIONS = {
  approvals: ['An approval cannot be withdrawn.', 'main', 'Sign the approval'],
  declines: ['A decline ends this request. Its requester can only make a new one.', 'danger', 'Decline for good'],
};

const WAITS = ['good', 'Approved. It waits for more approvals.'];
const WAITED = ['info', 'You approved it, and it has ended since. Its outcome is under Past requests.'];
const NEW_ID = ' The id is used up: the sender must submit the transfer again under a new id, for new approvals.';

/** The list has at most so many requests of one account. */
const EACH_MAX = 100;
const SHOWN_MAX = 200;
const REASON_CHARS_MAX = 200;

/** Each costs a request at every refresh. Only loads of files have more rows, and those have no rivals. */
const RIVAL_ROWS_MAX = 12;
export const OVERTAKEN = 'It is out of date: another step has taken its place. Decline it.';

/**
 * Rival chains share the id of one transfer, so the ledger takes only one of them.
 *
 * @param {{id: string}[]} rows
 */
export async function isOvertaken(rows) {
  const taken = await Promise.all(rows.slice(0, RIVAL_ROWS_MAX).map((row) => ifAllowed(find(`/v1/transfers/${row.id}`))));
  return taken.some(Boolean);
}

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

/**
 * The name of a waiting or past request's account.
 *
 * @param {{account: string, names?: Record<string, string>}} request
 */
export const guardedName = ({ account, names }) => names?.[account] ?? account;

/**
 * Shows the waiting requests; with an id in the address, only those that have it.
 *
 * @param {import('./live.js').Page} page
 */
export function show(page) {
  const decoded = new Map();
  const state = { found: null, cards: [], results: new Map(), confirming: null, isBusy: false, isApprover: null };
  const draw = (changes) => page.draw(content(Object.assign(state, changes), { draw, decide, dismiss }, page.id));
  const decide = async (request, verb) => {
    const reason = typedReason();
    state.results.set(request.statement, ['quiet', 'Working.']);
    draw({ isBusy: true, confirming: null });
    state.results.set(request.statement, await submit(request, verb, reason));
    draw();
    page.refresh();
  };
  const dismiss = (request) => {
    state.results.delete(request.statement);
    draw({ cards: cards(state, state.found) });
  };
  page.live(LIVE_MS, async () => {
    const found = await waitingRequests();
    found.waiting = found.waiting.filter((one) => page.id === null || one.id === page.id);
    if (found.waiting.length > 0) state.isApprover ??= await mayApprove();
    for (const one of found.waiting) {
      if (!decoded.has(one.statement)) decoded.set(one.statement, await decode(one));
      Object.assign(one, decoded.get(one.statement));
      one.isOvertaken = one.rows?.length > 1 && await isOvertaken(one.rows);
    }
    return found;
  }, (found) => draw({ found, cards: cards(state, found), isBusy: false }));
}

/** The cards in their present order, then new ones. A request that has ended keeps its card while that shows a result. */
function cards({ cards: shown, results }, { waiting }) {
  const kept = shown.filter(({ statement }) => results.has(statement) || waiting.some((one) => one.statement === statement));
  return [...new Map([...kept.map((one) => ({ ...one, hasEnded: true })), ...waiting].map((one) => [one.statement, one])).values()];
}

/** Reads the signed bytes, and looks up the names and ledgers of the ids in them. */
export async function decode(request) {
  const bytes = fromBase64(request.statement);
  const signed = await readStatement(bytes).catch((problem) => ({ fault: problem.message }));
  const accountOf = (id) => ifAllowed(find(`/v1/accounts/${segment(id)}`));
  const nameOf = async (id) => id && (request.names?.[id] ?? accountName(await accountOf(id) ?? { id }));
  const guarded = await nameOf(signed.account) ?? request.account;
  if (signed.policy) {
    const ledger = (await accountOf(signed.account))?.ledger;
    const scale = (await ledgersOf([ledger])).get(ledger)?.scale;
    return { bytes, signed, guarded, ledger, scale, counterparties: await Promise.all(signed.policy.counterparties.map(nameOf)) };
  }
  const ledgers = await ledgersOf((signed.transfers ?? []).filter((row) => !row.resolves).map((row) => row.ledger));
  const rows = await Promise.all((signed.transfers ?? []).map(async (row, i) => {
    const { name, note } = request.legs?.[i] ?? request;
    // A post or void inherits its accounts and ledger from the hold that it names.
    const hold = row.resolves ? await ifAllowed(findTransfer(row.pending)) : null;
    const of = hold ?? { ledger: ledgers.get(row.ledger)?.code ?? row.ledger, scale: ledgers.get(row.ledger)?.scale };
    const isWhole = row.amount === null || (row.amount === 0n && row.flags.includes('void_pending_transfer'));
    const party = async (side) => (BigInt(row[side]) !== 0n ? [row[side], await nameOf(row[side])]
      : hold ? [hold[`${side}_account_id`], partyName(hold, side)] : []);
    const [[fromId, from], [toId, to]] = await Promise.all([party('debit'), party('credit')]);
    const asked = { ...row, ledger: of.ledger, scale: of.scale };
    return {
      ...asked, index: i, name, note, hold, agentName: await nameOf(row.agent), fromId, from, toId, to,
      isNoteSigned: Boolean(note) && !row.condition && await digestId(note) === row.data128,
      shown: !isWhole ? askedAmount(asked) : hold ? money(hold.amount, hold) : 'all that is held',
    };
  }));
  return { bytes, signed, guarded, rows: await withRefund(rows) };
}

/** Marks a partial refund, if this key sees the original and the money goes back to its payer. */
async function withRefund(rows) {
  const [part, marker] = rows;
  const original = await isPartWithMarker(rows) && await ifAllowed(findTransfer(part.data128));
  const isParty = (side, id, name) => original[`${side}_account_id`] === id || partyName(original, side) === name;
  const isRefund = original && isPosted(original) && part.amount <= BigInt(original.amount)
    && isParty('credit', part.fromId, part.from) && isParty('debit', part.toId, part.to);
  return isRefund ? [{ ...part, refunds: original.name ?? original.id }, { ...marker, isRefundMarker: true }] : rows;
}

function content(state, actions, only) {
  const { waiting, isCut, silent } = state.found;
  return [
    heading(title, { below: 'Amounts, accounts and terms are read from the bytes that your key signs.',
      actions: [only && h('a', { class: 'button', href: '#/approvals' }, 'All waiting requests'), h('a', { class: 'button', href: '#/requests' }, 'Past requests')] }),
    !openKey() && waiting.length > 0 && panel('Open your key to approve or decline', keyInput()),
    silent.length > 0 && notice('warn', `Unknown, because they did not respond in time: ${silent.join(', ')}.`),
    isCut && notice('info', 'Only the oldest requests of each account are read. More appear as these are decided.'),
    state.cards.map((request) => card(request, state, actions)),
    waiting.length + silent.length === 0 && !isCut && allClear(only ? 'This request does not wait' : 'Nothing waits for approvals'),
  ];
}

function subject({ signed, rows }) {
  if (signed.policy) return 'Change of the policy';
  if (rows[0].refunds) return `${rows[0].shown}, a refund of ${rows[0].refunds},`;
  return rows.length > 1 ? (summary(rows) && decision(rows).title) ?? `${rows.length} linked transfers` : rows[0].shown;
}

function card(request, state, actions) {
  const { signed, rows, statement, hasEnded } = request;
  if (signed.fault) return todo({ title: request.account, urgent: true, key: statement }, h('p', { class: 'bad' }, signed.fault));
  const key = request.requester_key ?? request.proposed_by;
  const progress = hasEnded ? badge('No longer waiting') : badge(`${request.approvals_counted} of ${request.approvals_needed} approvals`, 'warn');
  const result = state.results.get(statement);
  return todo({ key: statement, title: [subject(request), ' at ', link('accounts', signed.account, request.guarded), ' ', progress] },
    request.isOvertaken && !result && notice('warn', OVERTAKEN),
    rows?.length > 1 && evidenceNotice(rows, `${subject(request)}.`),
    facts(...(signed.policy ? policyTerms(request) : rows.length === 1 ? transferTerms(rows[0]) : []),
      ['Requested by', key ? [request.requester_name && `${request.requester_name} of `, request.requester ?? 'the operator', ', key ', h('code', null, key)] : 'Unknown: the request was not signed'],
      ['Requested', time(request.opened_at)], !hasEnded && ['Expires', `${time(request.expires_at)}, ${fromNow(request.expires_at)}`]),
    rows?.length > 1 && chainTerms(signed.id, rows),
    h('details', null, h('summary', null, 'The signed bytes'), h('code', null, statement)),
    h('div', { class: 'stack', role: 'status' }, result && notice(...(hasEnded && result === WAITS ? WAITED : result))),
    hasEnded ? h('div', { class: 'actions' }, h('button', { 'data-key': 'Close', click: () => actions.dismiss(request) }, 'Close'))
      : buttons(request, state, actions));
}

function buttons(request, state, { draw, decide }) {
  if (!state.isApprover) return h('p', { class: 'quiet' }, 'Your key cannot approve or decline: it lacks the role approve.');
  const key = openKey();
  const button = (style, text, click) => h('button', { class: style, 'data-key': text, disabled: !key || state.isBusy, click }, text);
  const ask = (verb) => () => draw({ confirming: { statement: request.statement, verb } });
  // Cards move when another person decides a request above them, so a single click decides nothing.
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

/** @returns {Promise<[import('./view.js').Tone, string, (string | false)?]>} the last is advice for senders who choose their own ids */
export async function submit({ account, signed, bytes }, verb, reason) {
  const isDecline = verb === 'declines';
  const key = openKey();
  try {
    const { state, result } = await post(`/v1/accounts/${segment(account)}/${verb}/${signed.id}`,
      { key: key.id, reason, signature: await sign(key, isDecline ? Uint8Array.from([...DECLINE, ...bytes]) : bytes) });
    if (state === 'declined') return ['info', 'Declined. The request has ended.'];
    if (isDecline) return ['bad', `Not declined: the request is already ${state}.`];
    if (state === 'waiting') return WAITS;
    if (signed.policy) return ['good', 'Approved, and in effect.'];
    if (state === 'settled') return ['good', 'Approved, and settled.'];
    return ['bad', `Approved, but refused: ${result?.startsWith('exists') ? 'another transfer has taken its place' : resultText(result)}. Nothing was booked.`,
      usesUpId(result) && NEW_ID];
  } catch (problem) {
    const word = isDecline ? 'declined' : 'approved';
    return problem.status >= 400 && problem.status < 500 ? ['bad', `Not ${word}: ${problem.message}`]
      : ['warn', `It is unknown whether the request was ${word}. ${problem.message} If it still waits, try again.`];
  }
}
