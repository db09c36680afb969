// The requests that wait for a second person, in words, on the page of their tasks.
import { Dialog, allTerms, button, tickBox, transferList } from './action-view.js';
import { find, ifAllowed } from './api.js';
import { OVERTAKEN, isOvertaken, reasonInput, submit, typedReason } from './approvals.js';
import { evidenceNotice, hasWarning, isEvidence } from './evidence.js';
import { fromNow, time } from './format.js';
import { keyInput } from './keyring.js';
import { openKey } from './keys.js';
import { CONTROL, inWords, pastPage, person, requester } from './past-requests.js';
import { href } from './program-cells.js';
import { withEvents } from './program-events.js';
import { badge, h, notice } from './view.js';

const RECENT_MAX = 20;
const TONES = { EFFECT: 'info', STALE: 'warn' };

/** Statements never change, so each is decoded once. */
let decoded = new Map();

/**
 * The oldest requests of this program, with its remarks on them; none for a key that may not see them.
 *
 * @returns {Promise<{requests: object[], hasMoreRequests: boolean}>}
 */
export async function readRequests() {
  const { waiting = [], cursor } = await ifAllowed(find(`/v1/accounts/${CONTROL}/approvals`)) ?? {};
  return { requests: await ofProgram(waiting), hasMoreRequests: Boolean(cursor) };
}

async function ofProgram(waiting) {
  const known = new Map();
  for (const one of waiting) {
    known.set(one.statement, decoded.get(one.statement) ?? await inWords({ ...one, account: CONTROL }, withEvents));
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

async function remarksOn(transfers, remarks) {
  if (await isOvertaken(transfers)) return [{ kind: 'STALE', text: OVERTAKEN }];
  return remarks.filter(({ code, note, credit }) =>
    transfers.some((row) => row.code === code && row.note === note && (row.amount === '0' || row.credit_account_id === credit)));
}

const has = (request, kind) => request.remarks.some((one) => one.kind === kind);
const mayRepeat = (request) => request.transfers.some((row) => isEvidence(row) && row.may_repeat);
const notices = (request) => request.remarks.map(({ kind, text }) => notice(TONES[kind], text));

/** The page's other times are in the program's zone, which need not be the reader's. */
function zonedTime(value) {
  const parts = new Intl.DateTimeFormat('en-GB', { timeZoneName: 'short' }).formatToParts(new Date(value));
  return `${time(value)} ${parts.find(({ type }) => type === 'timeZoneName').value}`;
}

function origin(request, { server_key: serverKey }) {
  const by = requester(request, serverKey);
  const who = !by ? 'Requested' : request.requester_key === openKey()?.id ? 'You requested it' : `Requested by ${by}`;
  return `${who} at ${zonedTime(request.opened_at)}. It has ${request.approvals_counted} of ${request.approvals_needed} approvals,`
    + ` and expires ${fromNow(request.expires_at)}.`;
}

/**
 * The reader's own requests that were declined or have expired since she made her last one.
 *
 * @param {object[]} waiting of {@link readRequests}
 */
export async function readSetbacks(waiting) {
  // The tasks must not depend on this list, which a group in mid-upgrade does not have.
  const { ended = [] } = await pastPage(CONTROL, { limit: RECENT_MAX }).catch(() => ({}));
  const own = [...waiting, ...ended].filter((one) => one.requester_key === openKey()?.id);
  const isNews = (one) => own.every((other) => Date.parse(other.opened_at) <= Date.parse(one.declined_at ?? one.expires_at));
  return Promise.all(own.filter((one) => ['declined', 'expired'].includes(one.state) && isNews(one))
    .map(async (one) => ({ ...one, ...await inWords({ ...one, account: CONTROL }, withEvents) })));
}

/** @param {object} request of {@link readSetbacks} */
export function setback(request) {
  const end = request.state === 'expired' ? `expired at ${zonedTime(request.expires_at)} without an approval.`
    : `was declined by ${person(request.declined_by_name, request.declined_by)} at ${zonedTime(request.declined_at)}.`;
  return notice('warn', `Your request "${request.title}" ${end}`, request.reason && ` Reason: ${request.reason}`);
}

/**
 * A row for each request.
 *
 * @param {object[]} requests of {@link readRequests}
 * @param {{changed: () => void, rights: {may_approve: boolean, server_key: string}}} source
 */
export function requestList(requests, { changed, rights }) {
  const key = openKey();
  const row = (request) => {
    const mayApprove = rights.may_approve && request.requester_key !== key?.id && !request.approved.some((one) => one.key === key?.id);
    const mayDecline = rights.may_approve || request.requester_key === key?.id;
    return h('div', { class: 'task request', 'data-key': request.statement },
      badge('Approval', 'warn'),
      h('div', { class: 'cause' }, h('h2', null, request.title), request.effect && h('p', null, request.effect),
        h('p', { class: 'quiet' }, origin(request, rights)),
        (mayRepeat(request) || hasWarning(request.transfers)) && evidenceNotice(request.transfers), notices(request)),
      request.transfers.length === 0 ? h('a', { class: 'button small', href: href('ledger:approvals') }, 'Approvals ›')
        : key && h('div', { class: 'offers' },
          !has(request, 'STALE') && (mayApprove ? button('small main', 'Approve', () => confirm(request, 'approvals', { changed, rights }))
            : h('span', { class: 'note' }, 'Another person has to approve it.')),
          mayDecline && button('small danger', 'Decline', () => confirm(request, 'declines', { changed, rights }))));
  };
  return requests.length > 0 && h('section', { class: 'tasks', 'data-key': 'requests', 'aria-label': 'Requests that wait for approval' },
    requests.map(row), !key && h('div', { class: 'key-needed' }, h('p', null, 'Open your key to approve or decline.'), keyInput()));
}

function confirm(request, verb, { changed, rights }) {
  if (Dialog.isOpen) return;
  const isDecline = verb === 'declines';
  const dialog = new Dialog(request.title, changed);
  const mustConfirm = !isDecline && mayRepeat(request);
  const decide = async () => {
    if (mustConfirm && !dialog.element.querySelector('[name=is_further]').reportValidity()) return;
    const reason = typedReason();
    dialog.isBusy = true;
    dialog.draw('working', h('p', { role: 'status' }, 'Working.'));
    const [tone, text] = await submit(request, verb, reason);
    dialog.isBusy = false;
    changed();
    dialog.draw('result', h('div', { role: 'alert' }, notice(tone, text)), h('div', { class: 'actions' }, button('main', 'Close', () => dialog.close())));
  };
  dialog.draw('ask', h('p', { class: 'quiet' }, origin(request, rights)), transferList(request.transfers), allTerms(request.rows), notices(request),
    mustConfirm && tickBox({ name: 'is_further', required: true }, 'I have checked that this is a further booking, and no repeat'),
    request.transfers.some((row) => row.note && !row.isNoteSigned)
      && h('p', { class: 'note' }, 'Your signature covers the amounts and accounts. The descriptions come from the requester\'s notes.'),
    isDecline && reasonInput(),
    h('p', null, isDecline ? 'A decline ends this request. Its requester can only make a new one.' : 'An approval cannot be withdrawn.'),
    h('div', { class: 'actions' }, button('cancel', 'Back', () => dialog.close()),
      isDecline ? button('danger', 'Decline for good', decide) : button('main', 'Sign the approval', decide)));
}
