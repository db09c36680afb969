// Builds transfers and chains. Nothing here sends a request.
import { requireArray } from './arguments.js';
import { NothingEntered } from './errors.js';
import { sha256, toHex } from './signer.js';

/** @typedef {import('./types.js').Transfer} Transfer */
/** @typedef {import('./types.js').Id} Id */

/**
 * @param {Transfer} transfer
 * @param {import('./types.js').TransferFlag} flag
 * @returns {Transfer}
 */
function flagged(transfer, flag) {
  const flags = transfer.flags ?? [];
  requireArray(flags, 'flags');
  return { ...transfer, flags: [...new Set([...flags, flag])] };
}

/**
 * Reserves the amount. With an `agent` or a `condition`, it is an escrow.
 *
 * @param {Transfer & {timeout: number}} transfer
 */
export function hold(transfer) {
  // The ledger would reserve the amount for ever.
  if (transfer.timeout === undefined || transfer.timeout === null) {
    throw new NothingEntered('field_missing', 'A hold requires a timeout in seconds; 0 for never.', { field: 'timeout' });
  }
  return flagged(transfer, 'pending');
}

/**
 * Moves `amount` of a hold and releases the rest. Without `amount`, it moves all.
 *
 * @param {Transfer & {pendingId: Id}} transfer
 */
export const postHold = (transfer) => flagged(transfer, 'post_pending_transfer');

/**
 * Releases a hold.
 *
 * @param {Transfer & {pendingId: Id}} transfer
 */
export const voidHold = (transfer) => flagged(transfer, 'void_pending_transfer');

/**
 * Links transfers so that they settle together or not at all.
 *
 * @param {Transfer[]} transfers
 */
export function chain(transfers) {
  requireArray(transfers, 'transfers');
  return transfers.map((one, index) => (index < transfers.length - 1 ? flagged(one, 'linked') : one));
}

/**
 * The chain in which an agent ends escrows, all or none. Its first row moves one minor unit out of the agent's account,
 * which proves the owner's consent. The last row returns it.
 *
 * @param {{account: Id, contra: Id, ledger: string, code: number}} agent `contra` is another account of the same owner
 * @param {string} name the first and the last row get the ids `name:agent` and `name:return`
 * @param {Transfer[]} ends posts and voids
 */
export function agentDecision({ account, contra, ledger, code }, name, ends) {
  requireArray(ends, 'posts and voids');
  const unit = { amount: 1n, ledger, code };
  return chain([
    { ...unit, id: `${name}:agent`, debitAccountId: account, creditAccountId: contra },
    ...ends,
    { ...unit, id: `${name}:return`, debitAccountId: contra, creditAccountId: account },
  ]);
}

/**
 * The internal id, `0x…`, that an id stands for. Statements of approvals contain ids in this form.
 *
 * @param {Id} id
 * @param {string} scope the code of the participant that uses the id; empty for the operator and without signatures
 * @returns {Promise<string>}
 */
export async function internalId(id, scope) {
  let text = String(id).normalize('NFC');
  const reference = /^@([A-Za-z0-9-]*)\/(.+)$/.exec(text);
  if (reference) return internalId(reference[2], reference[1]);
  if (/^0x[0-9a-fA-F]{32}$/.test(text)) return text.toLowerCase();
  const isUuid = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text);
  if (isUuid || /^\d+$/.test(text)) {
    const number = BigInt(isUuid ? `0x${text.replaceAll('-', '')}` : text);
    if (scope === '') return `0x${number.toString(16).padStart(32, '0')}`;
    text = String(number);
  }
  return `0x${toHex((await sha256(new TextEncoder().encode(`tallystick:${scope}:${text}`))).slice(0, 16))}`;
}
