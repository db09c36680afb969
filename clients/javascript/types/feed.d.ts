/**
 * Settled transfers and expired holds, in settlement order and without gaps. Iterating again continues at `cursor`. A change
 * counts as handled when the loop asks for the next, so the one at which a loop threw or left is delivered again.
 */
export class ChangeFeed {
    /**
     * @param {import('./api.js').Api} api
     * @param {{after?: string, follow?: boolean, signal?: AbortSignal}} options
     */
    constructor(api: import("./api.js").Api, options: {
        after?: string;
        follow?: boolean;
        signal?: AbortSignal;
    });
    /** The position after the last handled change. It also advances past records that the caller may not see. */
    cursor: string;
    /** @returns {AsyncGenerator<import('./types.js').Change, void>} */
    [Symbol.asyncIterator](): AsyncGenerator<import("./types.js").Change, void>;
    #private;
}
