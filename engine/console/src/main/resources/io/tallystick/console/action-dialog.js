// The dialog of a task's step: its fields, the transfers that it books, and its result.
import { filled, isApproval, isMoney } from './action-check.js';
import { runAction } from './action-run.js';
import { Dialog, button, tickBox, transferList } from './action-view.js';
import { failureText } from './action-words.js';
import { Problem, scaled } from './api.js';
import { amount, minorUnits } from './format.js';
import { withEvents } from './program-events.js';
import { h, notice } from './view.js';

/**
 * As in `Action.java`.
 *
 * @typedef {object} Action
 * @property {string} id
 * @property {string} button
 * @property {string} condition when to take it: the label of its step in the task
 * @property {string} effect
 * @property {boolean} is_drastic
 * @property {boolean} is_previewed
 * @property {Field[]} fields
 * @property {{text: string, values: Record<string, string>}[]} precedents as in `Precedent.java`, newest first
 * @property {import('./action-check.js').Term[]} terms
 */

/** @typedef {{name: string, label: string, kind: string, value: string, is_required: boolean, scale: number, choices: string[]}} Field */

/** Of the earlier bookings with other amounts. */
const PRECEDENTS_MAX = 3;
const FURTHER = { name: 'is_further', kind: 'FLAG', is_required: true, label: 'This is a further booking, and no repeat' };

/**
 * Opens the dialog of an action.
 *
 * @param {Action} action
 * @param {string} about the task
 * @param {{page: string, changed: () => void}} source the page that offers it
 */
export async function openAction(action, about, source) {
  if (Dialog.isOpen) return;
  const dialog = new Dialog(action.button, source.changed);
  const flow = { action, about, source, dialog, texts: Object.fromEntries(action.fields.map((field) => [field.name, field.value])) };
  const money = action.terms.filter(isMoney);
  // Without its scale, an amount is shown in minor units and says so.
  flow.money = await scaled(money).catch(() => money);
  ask(flow);
}

/** The values for the command, and the same with the amount in minor units; null for an amount that is none. */
function read({ action, texts }) {
  const values = Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, text.trim()]));
  // A comma before three digits could also group them, and is left for the command to refuse.
  if (action.fields.some((one) => one.kind === 'RATE')) values.rate = values.rate.replace(/^(0|\d+(?!\d|,\d{3}$)),(\d+)$/, '$1.$2');
  const field = action.fields.find((one) => one.kind === 'AMOUNT');
  if (!field || (!values.amount && !field.is_required)) return { values, exact: values };
  const minor = minorUnits(values.amount, field.scale);
  if (minor === null || minor === '0') return null;
  return { values: { ...values, amount: amount(minor, field.scale).replaceAll(',', '') }, exact: { ...values, amount: minor } };
}

/** The earlier bookings of the chosen member. One that the entered values would repeat has to be confirmed. */
function precedents(flow, entered) {
  const fits = (ignored) => ({ values }) => Object.entries(values).every(([name, value]) => name === ignored || value === (entered?.values ?? flow.texts)[name]);
  const equal = flow.action.precedents.filter(fits());
  const others = flow.action.precedents.filter((one) => fits('amount')(one) && !equal.includes(one)).slice(0, PRECEDENTS_MAX);
  if (equal.length === 0) flow.texts.is_further = '';
  const texts = (some) => some.map((one) => one.text).join('\n');
  return h('div', { class: 'stack', role: 'status', 'data-key': 'precedents' },
    equal.length > 0 && [notice('warn', `This may be a repeat. ${texts(equal)}`), input(FURTHER, flow)],
    others.length > 0 && notice('info', `Recorded already: ${texts(others)}`));
}

const effect = (action) => h('p', null, h('b', null, `${action.condition}: `), action.effect);

function ask(flow, failure = null) {
  const { action, dialog } = flow;
  const entered = read(flow);
  const isComplete = entered !== null && action.fields.every((field) => !field.is_required || entered.values[field.name]);
  const stated = isComplete ? flow.money.map((term) => filled(term, entered.exact)) : [];
  const submit = (event) => {
    event.preventDefault();
    if (dialog.isBusy) return;
    if (read(flow) === null) ask(flow, amountHint(action));
    else run(flow);
  };
  dialog.draw('ask', h('p', { class: 'quiet' }, flow.about), effect(action),
    h('form', { class: 'stack', submit },
      action.fields.map((field) => input(field, flow)),
      transferList(stated.map((term) => ({ ...term, note: undefined, debit_account_id: term.debit, credit_account_id: term.credit }))),
      precedents(flow, entered),
      h('div', { class: 'stack', role: 'alert' }, failure && notice('bad', failure)),
      h('p', { class: 'note' }, action.is_previewed ? 'You see the transfers before you sign them.' : 'You see any further transfer before you sign it.'),
      h('div', { class: 'actions' }, button('cancel', 'Back', () => dialog.close()), h('button', { class: start(action).style }, start(action).text))));
}

/** The button that starts a step. */
const start = (action) => (action.is_previewed ? { style: 'main', text: 'Continue' } : { style: tone(action), text: 'Sign and send' });

/** A plain repeat stays declined, so that only this further decision asks the approvers again. */
function askAgain(flow) {
  const { action, dialog } = flow;
  dialog.draw('again', effect(action),
    h('div', { role: 'alert' }, notice('warn', 'This step was declined before. The page Requests shows by whom, and why.')),
    h('p', null, h('b', null, 'Request it again?'), ' The approvers then get a new request.'),
    h('div', { class: 'actions' }, button('cancel', 'Do not sign', () => dialog.close()),
      button(start(action).style, start(action).text, () => run(flow, true))));
}

function amountHint(action) {
  const { scale } = action.fields.find((one) => one.kind === 'AMOUNT');
  return `This cannot be read as an amount above 0. Write it like ${amount(1250n * 10n ** BigInt(scale), scale).replace(',', '')}.`;
}

const tone = (action) => (action.is_drastic ? 'danger' : 'main');

function input(field, flow) {
  const common = {
    name: field.name,
    required: field.is_required,
    input: ({ currentTarget }) => {
      flow.texts[field.name] = field.kind !== 'FLAG' ? currentTarget.value : currentTarget.checked ? 'yes' : '';
      ask(flow);
    },
  };
  const text = flow.texts[field.name];
  if (field.kind === 'FLAG') {
    return tickBox({ ...common, checked: Boolean(text) }, field.label);
  }
  return h('label', { 'data-key': field.name }, field.is_required ? field.label : `${field.label} (optional)`, field.kind === 'CHOICE'
    ? h('select', { ...common, change: common.input }, [...(field.value ? [] : ['']), ...field.choices].map((one) => h('option', { selected: one === text }, one)))
    : h('input', { ...common, value: text, autocomplete: 'off', spellcheck: 'false', inputmode: ['AMOUNT', 'RATE'].includes(field.kind) && 'decimal' }));
}

async function run(flow, again = false) {
  const { action, dialog, source } = flow;
  const { values, exact } = read(flow);
  working(dialog);
  try {
    const outcome = await runAction({ page: source.page, action: action.id, values, again },
      action.terms.map((term) => filled(term, exact)), (rows) => review(flow, rows));
    dialog.isBusy = false;
    const isDeclined = outcome.exit_code !== 0 && /\brequest_declined\b/.test(outcome.output);
    const isUnbooked = !outcome.hasSigned || isDeclined;
    const isCorrectable = outcome.exit_code !== 0 && isUnbooked && !outcome.stopped && action.fields.length > 0;
    if (isDeclined && !again) askAgain(flow);
    else if (isCorrectable) ask(flow, failureText(outcome.output));
    else finish(flow, ...verdict(outcome), outcome.output);
  } catch (problem) {
    dialog.isBusy = false;
    if (problem.code === 'field_invalid') ask(flow, problem.message);
    else if (problem.hasSigned) finish(flow, 'warn', `The outcome is unknown. ${problem.message} Check the page before you repeat this step.`);
    else finish(flow, 'warn', `Nothing was booked from here. ${problem.message}`);
    if (!(problem instanceof Problem)) throw problem;
  }
}

function working(dialog) {
  dialog.isBusy = true;
  dialog.draw('working', h('p', { role: 'status' }, 'Working. Keep this page open.'));
}

async function review({ action, dialog }, rows) {
  const described = await withEvents(rows).catch(() => rows);
  const shown = await scaled(described).catch(() => described);
  return new Promise((resolve) => {
    const decide = (isConfirmed) => () => {
      working(dialog);
      resolve(isConfirmed);
    };
    dialog.isBusy = false;
    dialog.element.addEventListener('close', () => resolve(false), { once: true });
    dialog.draw('review', !shown.some((row) => row.text?.includes(action.effect)) && effect(action), transferList(shown),
      rows.some(isApproval) && h('p', { class: 'note' }, 'It waits for a second person if the approval policy requires one.'),
      h('div', { class: 'actions' }, button('cancel', 'Do not sign', decide(false)), button(tone(action), 'Sign and send', decide(true))));
  });
}

/** @param {import('./action-run.js').Outcome} outcome */
function verdict({ exit_code: exitCode, is_waiting: isWaiting, has_changed: hasChanged, stopped, hasSigned, output }) {
  if (stopped) return ['warn', `Stopped: ${stopped}. ${hasSigned ? `The transfers before these were sent.${isWaiting ? '' : ' Nothing waits for approval.'}` : 'Nothing was booked.'}`];
  if (isWaiting) return ['info', 'Requested. It waits for a second person, who finds it on this page.'];
  if (exitCode !== 0) return ['bad', `Not completed. ${failureText(output)}`];
  return hasChanged ? ['good', 'Done.'] : ['warn', `Nothing changed in the ledger. ${failureText(output)}`];
}

function finish({ dialog, source }, level, sentence, output = '') {
  source.changed();
  dialog.draw('result', h('div', { role: 'alert' }, notice(level, sentence)),
    output && h('details', { open: level === 'good' }, h('summary', null, 'Output of the command'), h('pre', { tabindex: 0 }, output.trim())),
    h('div', { class: 'actions' }, button('main', 'Close', () => dialog.close())));
}
