// Decides which results still hold if a lost copy of the request arrives later. The table in clients/cases/results.yaml has
// every result. One that a newer server adds proves nothing here.
import { OutcomeUnknown } from './errors.js';

/** A chain fails with its deciding row, so `linked_event_failed` adds no doubt. */
const FINAL = new Set([
  'created', 'waiting', 'linked_event_failed', 'linked_event_chain_open', 'id_already_failed', 'reserved_field',
  'reserved_flag', 'flags_are_mutually_exclusive', 'timeout_reserved_for_pending_transfer', 'escrow_needs_timeout',
  'account_not_owned', 'pending_transfer_not_pending', 'exceeds_pending_transfer_amount', 'pending_transfer_expired',
  'agent_required', 'escrow_not_yours', 'fulfilment_wrong', 'credit_account_restricted', 'credit_account_guarded',
  'overflows_timeout', 'ledger_not_private', 'registrar_required', 'history_required',
]);
const FINAL_FAMILIES = /^exists|_must_|^pending_transfer_(has_different|already)_/;
const USE_UP_THE_ID = new Set([
  'ledger_not_found', 'debit_account_not_found', 'credit_account_not_found', 'pending_transfer_not_found',
  'debit_account_already_closed', 'credit_account_already_closed', 'exceeds_credits', 'exceeds_debits',
]);

/**
 * Throws if a lost attempt can still settle one of these rows.
 *
 * @param {import('./types.js').RowResult[]} rows
 * @param {{usesUpIds: boolean}} request
 */
export function requireFinal(rows, { usesUpIds }) {
  const row = rows.findIndex(({ result }) => !(FINAL.has(result) || FINAL_FAMILIES.test(result) || (usesUpIds && USE_UP_THE_ID.has(result))));
  if (row < 0) return;
  const message = `The ledger refused this attempt with ${rows[row].result}, but an earlier copy may still settle.`;
  throw new OutcomeUnknown(message, { row, refusal: rows[row], retryAfterMs: undefined });
}
