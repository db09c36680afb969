"""Decides which results still hold if a lost copy of the request arrives later.

The table in clients/cases/results.yaml has every result. One that a newer server adds proves nothing here.
"""

import re

from ._errors import OutcomeUnknown
from ._records import RowResult

# A chain fails with its deciding row, so linked_event_failed adds no doubt.
FINAL = {
    "created", "waiting", "linked_event_failed", "linked_event_chain_open", "id_already_failed", "reserved_field",
    "reserved_flag", "flags_are_mutually_exclusive", "timeout_reserved_for_pending_transfer", "escrow_needs_timeout",
    "account_not_owned", "pending_transfer_not_pending", "exceeds_pending_transfer_amount",
    "pending_transfer_expired", "agent_required", "escrow_not_yours", "fulfilment_wrong", "credit_account_restricted",
    "credit_account_guarded", "overflows_timeout", "ledger_not_private", "registrar_required", "history_required",
}  # fmt: skip
FINAL_FAMILIES = re.compile("^exists|_must_|^pending_transfer_(has_different|already)_")
USE_UP_THE_ID = {
    "ledger_not_found", "debit_account_not_found", "credit_account_not_found", "pending_transfer_not_found",
    "debit_account_already_closed", "credit_account_already_closed", "exceeds_credits", "exceeds_debits",
}  # fmt: skip


def require_final(rows: list[RowResult], *, uses_up_ids: bool) -> None:
    """Raises OutcomeUnknown if a lost attempt can still settle one of these rows."""
    final = FINAL | USE_UP_THE_ID if uses_up_ids else FINAL
    for index, row in enumerate(rows):
        if row.result not in final and not FINAL_FAMILIES.search(row.result):
            message = f"A response was lost, and the retry was refused with {row.result}."
            message += " The lost attempt may still settle."
            raise OutcomeUnknown("outcome_unknown", message, row=index, refusal=row)
