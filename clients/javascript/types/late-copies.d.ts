/**
 * Throws if a lost attempt can still settle one of these rows.
 *
 * @param {import('./types.js').RowResult[]} rows
 * @param {{usesUpIds: boolean}} request
 */
export function requireFinal(rows: import("./types.js").RowResult[], { usesUpIds }: {
    usesUpIds: boolean;
}): void;
