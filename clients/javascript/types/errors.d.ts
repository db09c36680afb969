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
    constructor(code: string, message: string, details?: Details);
    code: string;
    status: number | undefined;
    field: string | undefined;
    row: number | undefined;
    value: string | undefined;
    retryAfterMs: number | undefined;
}
/** This call changed nothing in the ledger, and will not later. An earlier call with the same ids may have. */
export class NothingEntered extends TallystickError {
    /** @readonly */
    readonly name: "NothingEntered";
}
/** The rows may have settled, or may still settle. Send them again with the same ids, or abandon them. */
export class OutcomeUnknown extends TallystickError {
    /**
     * @param {string} message
     * @param {Details} [details]
     * @param {string} [code]
     */
    constructor(message: string, details?: Details, code?: string);
    /** @readonly */
    readonly name: "OutcomeUnknown";
    /** The ledger's refusal of a retry, if the lost attempt can still overturn it. */
    refusal: import("./types.js").RowResult | undefined;
}
/**
 * fields of the server's problem document, where known
 */
export type Details = {
    /**
     * HTTP status
     */
    status?: number | undefined;
    field?: string | undefined;
    /**
     * from 0
     */
    row?: number | undefined;
    value?: string | undefined;
    /**
     * present only if a retry may succeed
     */
    retryAfterMs?: number | undefined;
    refusal?: import("./types.js").RowResult | undefined;
    cause?: unknown;
};
