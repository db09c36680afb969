/**
 * A request's value as JSON data. Unknown fields are passed on, so that the server refuses a misspelt one.
 *
 * @param {unknown} value
 * @param {string} [field]
 * @returns {unknown}
 */
export function encode(value: unknown, field?: string): unknown;
/**
 * A response's JSON data as a JavaScript value. Fields that are null are omitted.
 *
 * @param {unknown} value
 * @param {string} [field]
 * @returns {any}
 */
export function decode(value: unknown, field?: string): any;
/**
 * A query with its question mark; empty without parameters.
 *
 * @param {object} parameters those that are undefined are omitted
 */
export function queryText(parameters: object): string;
/**
 * Converts a decimal amount to minor units without rounding: `minorUnits('12.50', 2)` is `1250n`.
 *
 * @param {string} decimal digits, with a point if it has decimals
 * @param {number} scale the ledger's number of decimal places
 */
export function minorUnits(decimal: string, scale: number): bigint;
export function camelCase(name: string): string;
export function encoded(row: object): any;
export function serialisable<T extends object>(record: T): T;
export function jsonData(value: unknown): any;
