/**
 * @typedef {object} Details fields of the server's problem document, where known
 * @property {number} [status] HTTP status
 * @property {string} [field]
 * @property {number} [row] from 0
 * @property {string} [value]
 * @property {number} [retryAfterMs] present only if a retry may succeed
 * @property {import('./types.js').RowResult} [refusal]
 * @property {unknown} [cause]
 */

/** A failed call: either {@link NothingEntered} or {@link OutcomeUnknown}. A row that a rule refuses is no failure. */
export class TallystickError extends Error {
  /**
   * @param {string} code stable, such as `signature_too_old`
   * @param {string} message
   * @param {Details} [details]
   */
  constructor(code, message, details = {}) {
    super(message, 'cause' in details ? { cause: details.cause } : {});
    this.code = code;
    this.status = details.status;
    this.field = details.field;
    this.row = details.row;
    this.value = details.value;
    this.retryAfterMs = details.retryAfterMs;
  }
}

/** This call changed nothing in the ledger, and will not later. An earlier call with the same ids may have. */
export class NothingEntered extends TallystickError {
  /** @readonly */
  name = 'NothingEntered';
}

/** The rows may have settled, or may still settle. Send them again with the same ids, or abandon them. */
export class OutcomeUnknown extends TallystickError {
  /** @readonly */
  name = 'OutcomeUnknown';

  /**
   * @param {string} message
   * @param {Details} [details]
   * @param {string} [code]
   */
  constructor(message, details = {}, code = 'outcome_unknown') {
    super(code, message, { retryAfterMs: 0, ...details });
    /** The ledger's refusal of a retry, if the lost attempt can still overturn it. */
    this.refusal = details.refusal;
  }
}
