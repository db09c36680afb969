/**
 * @param {unknown} list
 * @param {string} name of its items, in the plural
 */
export function requireArray(list: unknown, name: string): void;
/**
 * @template {object} T
 * @param {T} options
 * @param {string[]} known
 */
export function checkedOptions<T extends object>(options: T, known: string[]): T;
/**
 * Refuses options for a call that has none, such as an amount for `reverse`.
 *
 * @param {unknown} extra the argument after the last one
 */
export function refuseOptions(extra: unknown): void;
/**
 * The filters of a list of holds. A missing value must not widen the list to every account.
 *
 * @param {{account?: unknown}} query
 */
export function holdFilters(query: {
    account?: unknown;
}): {
    account?: unknown;
};
