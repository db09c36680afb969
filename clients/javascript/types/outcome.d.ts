/**
 * The error for a response whose status is not 2xx.
 *
 * @param {import('./transport.js').Response} response
 * @param {boolean} submits whether the request can change the ledger
 */
export function refusal({ status, retryAfter, body, perhapsResent }: import("./transport.js").Response, submits: boolean): NothingEntered | OutcomeUnknown;
/**
 * The error for an attempt without a complete response.
 *
 * @param {import('./transport.js').NoResponse} failure
 * @param {boolean} submits
 */
export function noResponse({ stage, message, cause }: import("./transport.js").NoResponse, submits: boolean): NothingEntered | OutcomeUnknown;
/**
 * Whether another node may do better. A node that refuses a request, or asks to slow down, is working.
 *
 * @param {unknown} failure
 */
export function isOutage(failure: unknown): boolean;
/**
 * Whether the node has declared an outage or failed its probe.
 *
 * @param {NothingEntered} failure
 */
export function mayMoveAtOnce(failure: NothingEntered): boolean;
export type Problem = {
    code: string;
    status?: number;
    detail?: string;
    rule?: string;
    field?: string;
    row?: number;
    value?: string;
};
import { NothingEntered } from './errors.js';
import { OutcomeUnknown } from './errors.js';
