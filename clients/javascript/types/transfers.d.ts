/**
 * Reserves the amount. With an `agent` or a `condition`, it is an escrow.
 *
 * @param {Transfer & {timeout: number}} transfer
 */
export function hold(transfer: Transfer & {
    timeout: number;
}): import("./types.js").Transfer;
/**
 * Links transfers so that they settle together or not at all.
 *
 * @param {Transfer[]} transfers
 */
export function chain(transfers: Transfer[]): import("./types.js").Transfer[];
/**
 * The chain in which an agent ends escrows, all or none. Its first row moves one minor unit out of the agent's account,
 * which proves the owner's consent. The last row returns it.
 *
 * @param {{account: Id, contra: Id, ledger: string, code: number}} agent `contra` is another account of the same owner
 * @param {string} name the first and the last row get the ids `name:agent` and `name:return`
 * @param {Transfer[]} ends posts and voids
 */
export function agentDecision({ account, contra, ledger, code }: {
    account: Id;
    contra: Id;
    ledger: string;
    code: number;
}, name: string, ends: Transfer[]): import("./types.js").Transfer[];
/**
 * The internal id, `0x…`, that an id stands for. Statements of approvals contain ids in this form.
 *
 * @param {Id} id
 * @param {string} scope the code of the participant that uses the id; empty for the operator and without signatures
 * @returns {Promise<string>}
 */
export function internalId(id: Id, scope: string): Promise<string>;
export function postHold(transfer: Transfer & {
    pendingId: Id;
}): import("./types.js").Transfer;
export function voidHold(transfer: Transfer & {
    pendingId: Id;
}): import("./types.js").Transfer;
export type Transfer = import("./types.js").Transfer;
export type Id = import("./types.js").Id;
