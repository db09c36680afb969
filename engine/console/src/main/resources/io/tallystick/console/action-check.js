// Decides what the tab may sign for a command on the server. It signs unseen only reads, and what the dialog states. Pure.

/**
 * A transfer that a dialog has stated, as in `Term.java`. Only money and the approval have accounts.
 *
 * @typedef {object} Term
 * @property {number} code
 * @property {string[]} note parts of the whole note, with any text between them
 * @property {boolean} is_routine
 * @property {boolean} [is_approval]
 * @property {string} [debit]
 * @property {string} [credit]
 * @property {string} [ledger]
 * @property {string} [amount] minor units
 */

/** @typedef {Record<string, *>} Row a transfer as it is submitted */

/** Queries that are too long for a GET. */
const READS = ['/v1/accounts/balances', '/v1/accounts/holds', '/v1/accounts/lookup', '/v1/accounts/transfers', '/v1/transfers/lookup',
  '/v1/transfers/state'];

/** The fields of a plain transfer. Any other, such as an escrow's agent, could change what a stated one does. */
const PLAIN_FIELDS = ['id', 'debit_account_id', 'credit_account_id', 'amount', 'ledger', 'code', 'flags', 'note',
  'user_data_128', 'user_data_64', 'user_data_32'];

/** The fields of the transfers that a dialog can show. */
const SHOWN_FIELDS = [...PLAIN_FIELDS, 'timeout', 'pending_id'];

const DIFFERS = 'the transfers differ from those in the dialog, so the figures have changed';

/** @param {Row} row */
export const isApproval = (row) => row.debit_account_id === 'control' && row.ledger === 'OPS';

/** @param {Row} row */
export const movesMoney = (row) => row.ledger !== 'OPS' && (row.amount !== '0' || !isUnflagged(row));

const isUnflagged = (row) => (row.flags ?? []).every((flag) => flag === 'linked');
const hasOnly = (fields, row) => Object.keys(row).every((name) => fields.includes(name));

/** @param {Term} term */
export const isMoney = (term) => term.debit !== undefined && !term.is_approval;

/**
 * A term with the values of its dialog's fields.
 *
 * @param {Term} term
 * @param {Record<string, string>} values `amount` in minor units
 * @returns {Term}
 */
export function filled(term, values) {
  const fill = (text) => text?.replace(/\{(\w+)\}/g, (whole, name) => values[name] ?? whole);
  return { ...term, note: term.note.map(fill), debit: fill(term.debit), credit: fill(term.credit), amount: fill(term.amount) };
}

function hasNote(parts, note = '') {
  const literal = (part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return parts.length === 0 || new RegExp(`^${parts.map(literal).join('.*')}$`, 's').test(note);
}

function fits(term, row) {
  const isSame = term.debit === undefined ? row.amount === '0'
    : term.debit === row.debit_account_id && term.credit === row.credit_account_id && term.ledger === row.ledger && term.amount === row.amount;
  return term.code === row.code && isSame && isUnflagged(row) && hasOnly(PLAIN_FIELDS, row) && hasNote(term.note, row.note);
}

/** The rows that settle together. */
function chains(rows) {
  const all = [[]];
  for (const row of rows) {
    all.at(-1).push(row);
    if (!row.flags?.includes('linked')) all.push([]);
  }
  return all;
}

/** Checks the requests of one run against its dialog. */
export class Check {
  /** @param {Term[]} terms filled */
  constructor(terms) {
    this.terms = terms;
    /** The id for which each term of money was signed. A retry has the same one. */
    this.ids = new Map();
    /** Bodies that the operator has confirmed. */
    this.confirmed = new Set();
  }

  /**
   * @param {{method: string, target: string, body?: string}} request
   * @returns {{refusal?: string, rows: Row[], isStated?: boolean}} the transfers of a request that is neither refused
   *     nor stated must be shown to the operator
   */
  judge({ method, target, body }) {
    const path = target.split('?')[0];
    if (path.startsWith('/v1/') && (method === 'GET' || (method === 'POST' && READS.includes(path)))) {
      return { rows: [], isStated: true };
    }
    const rows = method === 'POST' && target === '/v1/transfers' ? transfers(body) : null;
    if (rows === null) return { rows: [], refusal: `the command asked for ${method} ${path}, which no dialog covers` };
    if (!rows.every((row) => hasOnly(SHOWN_FIELDS, row))) return { rows, refusal: 'a transfer has terms that no dialog can show' };
    const others = rows.filter((row) => !this.terms.some((term) => fits(term, row)));
    if (others.some((row) => this.terms.some((term) => term.code === row.code && !term.is_routine))) return { rows, refusal: DIFFERS };
    if (chains(rows).some((chain) => this.skipsApproval(chain))) return { rows, refusal: 'the transfers lack the approval that this step requires' };
    const isAgain = rows.some((row) => !this.takes(row));
    const isWhole = chains(rows).every((chain) => this.isWhole(chain));
    return { rows, isStated: (others.length === 0 && !isAgain && isWhole) || this.confirmed.has(body) };
  }

  /** The terms that a chain has, except routine ones. */
  termsOf(chain) {
    return this.terms.filter((term) => !term.is_routine && chain.some((row) => fits(term, row)));
  }

  skipsApproval(chain) {
    const stated = this.termsOf(chain);
    return stated.length > 0 && this.terms.some((term) => term.is_approval) && !stated.some((term) => term.is_approval);
  }

  /** False for a part of the step: some of its money, or its approval for something else. */
  isWhole(chain) {
    const stated = this.termsOf(chain);
    return stated.length === 0
      || (!stated.every((term) => term.is_approval) && this.terms.filter(isMoney).every((term) => stated.includes(term)));
  }

  /** False if the row's term of money was used for another id. */
  takes(row) {
    const term = this.terms.find((one) => isMoney(one) && fits(one, row));
    if (term && !this.ids.has(term)) this.ids.set(term, row.id);
    return !term || this.ids.get(term) === row.id;
  }

  /** @param {Row} row */
  isRoutine(row) {
    return this.terms.some((term) => term.is_routine && fits(term, row));
  }

  /** @param {string} body that the operator has seen */
  confirm(body) {
    this.confirmed.add(body);
  }
}

function transfers(body) {
  try {
    const rows = JSON.parse(body);
    return Array.isArray(rows) && rows.length > 0 && rows.every((row) => row instanceof Object) ? rows : null;
  } catch {
    return null;
  }
}
