/**
 * @param {Api} api
 * @param {Id} id
 */
export function reverse(api: Api, id: Id): Promise<import("./types.js").RowResult>;
/**
 * @param {Api} api
 * @param {Id} id
 */
export function reversalState(api: Api, id: Id): Promise<import("./types.js").TransferState>;
/**
 * @param {Api} api
 * @param {Id} id
 */
export function abandonReversal(api: Api, id: Id): Promise<import("./types.js").TransferState>;
import type { Api } from './api.js';
import type { Id } from './types.js';
