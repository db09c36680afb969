// The requests that wait for a second person, in words, on the page of their tasks.
import { Dialog, button, isEvidence, tickBox, transferList } from './action-view.js';
import { decision } from './action-words.js';
import { find, ifAllowed, scaled } from './api.js';
import { decode, submit } from './approvals.js';
import { fromNow, time } from './format.js';
import { keyInput } from './keyring.js';
import { openKey } from './keys.js';
import { meaning } from './notes.js';
import { href } from './program-cells.js';
import { badge, h, notice } from './view.js';

const CONTROL = 'control';
const TONES = { EFFECT: 'info', REPEAT: 'warn', STALE: 'warn' };
const OVERTAKEN = { kind: 'STALE', text: 'It is out of date: another step has taken its place. Decline it.' };

/** Statements never change, so each is decoded once. */
let decoded = new Map();

/** The oldest requests of this program, with its remarks on them; none for a key that may not see them. */
export async function readRequests() {
  const waiting = (await ifAllowed(find(`/v1/accounts/${CONTROL}/approvals`)))?.waiting ?? [];
  const known = new Map();
  for (const one of waiting) {
    known.set(one.statement, decoded.get(one.statement) ?? await inWords({ ...one, account: CONTROL }));
  }
  decoded = known;
  if (waiting.length === 0) return [];
  const { program, remarks = [] } = await find('/data/requests') ?? {};
  return Promise.all(waiting.map((one) => ({ ...one, account: CONTROL, ...known.get(one.statement) }))
    // The other program's requests are decided on its own pages, which have its warnings.
    .filter(({ transfers }) => !program || transfers.every((row) => (programOf(row) ?? program) === program))
    .map(async (request) => ({ ...request, remarks: await remarksOn(request.transfers, remarks) })));
}

function programOf({ code }) {
  if (code >= 600 && code < 800) return 'cards';
  return code >= 800 && code < 900 ? 'fx' : undefined;
}

/** Rival steps share the id of their first transfer, so the ledger takes only one of them. */
async function remarksOn(transfers, remarks) {
  if (transfers.length > 0 && await ifAllowed(find(`/v1/transfers/${transfers[0].id}`))) return [OVERTAKEN];
  return remarks.filter(({ code, note, credit }) =>
    transfers.some((row) => row.code === code && row.note === note && (row.amount === '0' || row.credit_account_id === credit)));
}

const has = (request, kind) => request.remarks.some((one) => one.kind === kind);
const notices = (request) => request.remarks.map(({ kind, text }) => notice(TONES[kind], text));

/** Amounts and accounts come from the bytes that an approval signs. */
async function inWords(request) {
  const { bytes, signed, rows = [] } = await decode(request);
  const transfers = await scaled(rows.map((row) => ({
    ...row, amount: row.amount?.toString(), debit_account_id: row.from, credit_account_id: row.to,
  })));
  const title = signed.fault ?? (signed.policy ? 'A change of the approval policy'
    : transfers.map((row) => decision(row)).find(Boolean) ?? meaning(transfers[0])?.name ?? 'Transfers');
  return { bytes, signed, transfers, title };
}

function origin(request) {
  const key = request.requester_key ?? request.proposed_by;
  const who = !key ? 'Requested' : key === openKey()?.id ? 'You requested it' : `Requested with key ${key.slice(0, 8)}`;
  return `${who} at ${time(request.opened_at)}. It has ${request.approvals_counted} of ${request.approvals_needed} approvals,`
    + ` and expires ${fromNow(request.expires_at)}.`;
}

/**
 * A row for each request.
 *
 * @param {object[]} requests of {@link readRequests}
 * @param {{changed: () => void, rights: {may_approve: boolean}}} source
 */
export function requestList(requests, { changed, rights }) {
  const key = openKey();
  const row = (request) => {
    const mayApprove = rights.may_approve && request.requester_key !== key?.id && !request.approved.some((one) => one.key === key?.id);
    const mayDecline = rights.may_approve || request.requester_key === key?.id;
    return h('div', { class: 'task request', 'data-key': request.statement },
      badge('Approval', 'warn'),
      h('div', { class: 'cause' }, h('h2', null, request.title), h('p', { class: 'quiet' }, origin(request)), notices(request)),
      request.transfers.length === 0 ? h('a', { class: 'button small', href: href('ledger:approvals') }, 'Approvals ›')
        : key && h('div', { class: 'offers' },
          !has(request, 'STALE') && (mayApprove ? button('small main', 'Approve', () => confirm(request, 'approvals', changed))
            : h('span', { class: 'note' }, 'Another person has to approve it.')),
          mayDecline && button('small danger', 'Decline', () => confirm(request, 'declines', changed))));
  };
  return requests.length > 0 && h('section', { class: 'tasks', 'data-key': 'requests', 'aria-label': 'Requests that wait for approval' },
    requests.map(row), !key && h('div', { class: 'key-needed' }, h('p', null, 'Open your key to approve or decline.'), keyInput()));
}

function confirm(request, verb, changed) {
  if (Dialog.isOpen) return;
  const isDecline = verb === 'declines';
  const dialog = new Dialog(request.title, changed);
  const mustConfirm = !isDecline
    && (has(request, 'REPEAT') || request.transfers.some((row) => isEvidence(row) && row.note.includes('Possible duplicate')));
  const decide = async () => {
    if (mustConfirm && !dialog.element.querySelector('[name=is_further]').reportValidity()) return;
    dialog.isBusy = true;
    dialog.draw('working', h('p', { role: 'status' }, 'Working.'));
    const [tone, text] = await submit(request, verb);
    dialog.isBusy = false;
    changed();
    dialog.draw('result', h('div', { role: 'alert' }, notice(tone, text)), h('div', { class: 'actions' }, button('main', 'Close', () => dialog.close())));
  };
  dialog.draw('ask', h('p', { class: 'quiet' }, origin(request)), transferList(request.transfers), notices(request),
    mustConfirm && tickBox({ name: 'is_further', required: true }, 'I have checked that this is a further booking, and no repeat'),
    request.transfers.some((row) => row.note && !row.isNoteSigned)
      && h('p', { class: 'note' }, 'Your signature covers the amounts and accounts. Notes are the requester\'s own words.'),
    h('p', null, isDecline ? 'A decline is final: the same request cannot be sent again.' : 'An approval cannot be withdrawn.'),
    h('div', { class: 'actions' }, button('cancel', 'Back', () => dialog.close()),
      isDecline ? button('danger', 'Decline for good', decide) : button('main', 'Sign the approval', decide)));
}
