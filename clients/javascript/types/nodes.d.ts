export const IDENTITY: "/v1/identity";
export function isIdentity(found: any): boolean;
/** Stays with a node until it fails, and checks the identity of the next. A single URL is never checked. */
export class Nodes {
    /**
     * @param {Urls} urls
     * @param {(base: string) => Promise<boolean>} probe whether a node is ready
     */
    constructor(urls: Urls, probe: (base: string) => Promise<boolean>);
    /** @readonly */
    readonly areSeveral: boolean;
    /** @readonly */
    readonly count: number;
    /** @param {(base: string) => Promise<Identity>} identify */
    choose(identify: (base: string) => Promise<Identity>): Promise<string>;
    /**
     * Moves on, unless another call has done so.
     *
     * @param {string} failed
     */
    leave(failed: string): void;
    /**
     * Ends an attempt once any call has left its node for a failed probe, or after a quiet time.
     *
     * @param {string} base
     * @param {number} resendAfterMs
     * @returns {import('./watch.js').Watch}
     */
    watch(base: string, resendAfterMs: number): import("./watch.js").Watch;
    #private;
}
/**
 * the ledger that a node or gateway serves
 */
export type Identity = {
    clusterId: string;
    epoch: number;
    drill: boolean;
};
/**
 * one, or several nodes of a ledger: an array, or separated by commas
 */
export type Urls = string | URL | (string | URL)[];
