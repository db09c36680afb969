# What a client reports if a retry gets this result after a lost attempt, which may still arrive. ClientCasesTest runs
# each row with each client, and fails for a result without a row.
#
#   final     the result: it has used up the id, or no later state can change it
#   unknown   an unknown outcome with the refusal attached: it depends on the moment and leaves the id free

transfers:
  created: final
  linked_event_failed: final
  linked_event_chain_open: final
  submitter_not_authorised: unknown  # the participant may be reinstated
  timestamp_must_be_zero: final
  reserved_flag: final
  id_must_not_be_zero: final
  id_must_not_be_int_max: final
  exists_with_different_flags: final
  exists_with_different_pending_id: final
  exists_with_different_timeout: final
  exists_with_different_debit_account_id: final
  exists_with_different_credit_account_id: final
  exists_with_different_amount: final
  exists_with_different_user_data_128: final
  exists_with_different_user_data_64: final
  exists_with_different_user_data_32: final
  exists_with_different_ledger: final
  exists_with_different_code: final
  exists: final
  id_already_failed: final
  id_not_in_scope: unknown  # the id may come to exist
  transfer_not_permitted: unknown  # a key's limits depend on the accounts
  flags_are_mutually_exclusive: final
  debit_account_id_must_not_be_zero: final
  debit_account_id_must_not_be_int_max: final
  credit_account_id_must_not_be_zero: final
  credit_account_id_must_not_be_int_max: final
  accounts_must_be_different: final
  pending_id_must_be_zero: final
  pending_id_must_not_be_zero: final
  pending_id_must_not_be_int_max: final
  pending_id_must_be_different: final
  timeout_reserved_for_pending_transfer: final
  closing_transfer_must_be_pending: final
  escrow_needs_timeout: final
  ledger_must_not_be_zero: final
  ledger_not_found: final
  code_must_not_be_zero: final
  account_not_owned: final
  authorisation_required: unknown  # the account may get a policy
  authorisation_stale: unknown
  debit_account_not_found: final
  credit_account_not_found: final
  accounts_must_have_the_same_ledger: final
  transfer_must_have_the_same_ledger_as_accounts: final
  pending_transfer_not_found: final
  pending_transfer_not_pending: final
  pending_transfer_has_different_debit_account_id: final
  pending_transfer_has_different_credit_account_id: final
  pending_transfer_has_different_ledger: final
  pending_transfer_has_different_code: final
  exceeds_pending_transfer_amount: final
  pending_transfer_has_different_amount: final
  pending_transfer_already_posted: final
  pending_transfer_already_voided: final
  pending_transfer_expired: final
  agent_required: final
  escrow_not_yours: final
  fulfilment_wrong: final
  debit_account_already_closed: final
  credit_account_already_closed: final
  credit_account_restricted: final
  agent_account_not_found: unknown
  overflows_debits_pending: unknown
  overflows_credits_pending: unknown
  overflows_debits_posted: unknown  # a balancing amount may shrink
  overflows_credits_posted: unknown  # a balancing amount may shrink
  overflows_debits: unknown
  overflows_credits: unknown
  overflows_timeout: final
  exceeds_credits: final
  exceeds_net_debit_cap: unknown
  exceeds_debits: final
  too_many_pending: unknown
  credit_account_guarded: final
  result_of_a_newer_server: unknown

accounts:
  created: final
  linked_event_failed: final
  linked_event_chain_open: final
  submitter_not_authorised: unknown
  timestamp_must_be_zero: final
  reserved_field: final
  reserved_flag: final
  id_must_not_be_zero: final
  id_must_not_be_int_max: final
  exists_with_different_flags: final
  exists_with_different_user_data_128: final
  exists_with_different_user_data_64: final
  exists_with_different_user_data_32: final
  exists_with_different_ledger: final
  exists_with_different_code: final
  exists_with_different_owner: final
  exists: final
  id_not_in_scope: unknown
  flags_are_mutually_exclusive: final
  debits_pending_must_be_zero: final
  debits_posted_must_be_zero: final
  credits_pending_must_be_zero: final
  credits_posted_must_be_zero: final
  ledger_must_not_be_zero: final
  ledger_not_found: unknown
  code_must_not_be_zero: final
  ledger_not_private: final
  registrar_required: final
  owner_not_found: unknown
  issue_account_in_use: unknown
  issue_account_must_not_be_limited: final
  account_must_be_limited: final
  history_required: final
  too_many_accounts: unknown
