// The modal dialog of a program's page, and the transfers that it lists.
import { isApproval, movesMoney } from './action-check.js';
import { decision } from './action-words.js';
import { evidenceNotice, isEvidence } from './evidence.js';
import { meaning } from './notes.js';
import { askedAmount, lifetime, transferTerms } from './signed-terms.js';
import { facts, h, patch } from './view.js';

/** A dialog that stays above the page while that is refreshed. Only one is open at a time. */
export class Dialog {
  /**
   * @param {string} title
   * @param {() => void} onClose
   */
  constructor(title, onClose) {
    this.title = title;
    this.isBusy = false;
    this.element = h('dialog', {
      class: 'action',
      'aria-labelledby': 'dialog-title',
      cancel: (event) => this.isBusy && event.preventDefault(),
      close: () => {
        // Browsers close a dialog at the second Escape, whatever the page wants. The step's result would be lost.
        if (this.isBusy) return this.element.showModal();
        this.element.remove();
        return onClose();
      },
    });
    document.body.append(this.element);
    this.element.showModal();
  }

  static get isOpen() {
    return document.querySelector('dialog.action[open]') !== null;
  }

  /**
   * Shows a stage. The focus goes to its first field or to the title, never to a button that signs.
   *
   * @param {string} stage
   * @param {...import('./dom.js').Content} content
   */
  draw(stage, ...content) {
    patch(this.element, h('h2', { id: 'dialog-title', tabindex: -1 }, this.title), h('div', { class: 'stack', 'data-key': stage }, content));
    if (stage !== this.stage) (this.element.querySelector('input, select') ?? this.element.querySelector('h2')).focus();
    this.stage = stage;
  }

  close() {
    this.element.close();
  }
}

/**
 * A button that ignores the second click of a double click, which may hit a stage that has just appeared.
 *
 * @param {string} style
 * @param {string} text
 * @param {() => void} action
 */
export function button(style, text, action) {
  return h('button', { type: 'button', class: style, 'data-key': text, click: (event) => event.detail < 2 && action() }, text);
}

/**
 * @param {Record<string, *>} attributes of the input, with its `name`
 * @param {string} label
 */
export const tickBox = (attributes, label) =>
  h('label', { class: 'flag', 'data-key': attributes.name }, h('input', { ...attributes, type: 'checkbox' }), label);

/** What a row does beyond moving its amount, which already reflects the balancing flags. */
function flags(row) {
  const hold = row.resolves ? row.pending : row.pending_id;
  return [(row.flags ?? []).filter((flag) => flag !== 'linked' && !flag.startsWith('balancing'))
    .map((flag) => (flag === 'pending' ? `, held ${lifetime(row.timeout)}` : `, ${flag}`)),
  (row.agent || row.condition) && ', in escrow', hold && `, for the hold ${hold}`];
}

/**
 * Every term that an approval signs, without links: a program's pages have none of the ledger's.
 *
 * @param {object[]} rows of `decode` in approvals.js
 */
export const allTerms = (rows) => h('details', { 'data-key': 'terms' }, h('summary', null, 'All signed terms'),
  h('ul', { class: 'transfers terms' }, rows.map((row) => h('li', null, facts(...transferTerms(row, (page, id, text) => text))))));

/** A note that is no event of the program is shown as it is. */
const words = (row) => row.text || row.note;

/**
 * Transfers in words: the decision, its evidence, the money that moves, bookkeeping, and the notes behind the words.
 *
 * @param {import('./action-check.js').Row[]} rows each with its `scale`, and the `text` of its event
 */
export function transferList(rows) {
  const moving = rows.filter(movesMoney);
  const markers = rows.filter((row) => !movesMoney(row) && !isEvidence(row) && (!isApproval(row) || row.note));
  const decided = decision(rows).text;
  const described = rows.filter((row) => row.text && row.text !== row.note);
  const hasOwnWords = (row) => Boolean(row.note) && words(row) !== decided;
  const isPlainRecord = (row) => !hasOwnWords(row) && row.amount === '0';
  const kind = (row) => meaning(row)?.name ?? `Transfer with code ${row.code}`;
  const note = (row) => hasOwnWords(row) && h('small', { class: 'detail' }, words(row));
  const accounts = (row) => h('small', { class: 'detail' }, 'From ', h('code', null, row.debit_account_id), ' to ', h('code', null, row.credit_account_id));
  const amount = (row) => row.shown ?? (row.amount && askedAmount(row));
  return [
    decided && h('p', null, h('b', null, decided)),
    evidenceNotice(rows, decided),
    moving.length > 0 && h('ul', { class: 'transfers', 'aria-label': 'Transfers' }, moving.map((row) => h('li', null,
      h('span', null, kind(row), flags(row)), h('b', null, amount(row)),
      accounts(row), note(row)))),
    markers.length > 0 && h('details', { open: moving.length === 0 || !markers.every(isPlainRecord) },
      h('summary', null, markers.length === 1 ? '1 bookkeeping record' : `${markers.length} bookkeeping records`),
      h('ul', { class: 'transfers' }, markers.map((row) => h('li', null, h('span', null, kind(row), flags(row)),
        row.amount !== '0' && accounts(row), note(row))))),
    described.length > 0 && h('details', null, h('summary', null, 'The notes as the ledger stores them'),
      h('ul', { class: 'transfers' }, described.map((row) => h('li', null, h('span', null, kind(row), row.isNoteSigned && ', signed'),
        h('small', { class: 'detail' }, row.note))))),
  ];
}
