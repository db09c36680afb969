package io.tallystick.program.ledger;

/** What became of a chain that debits {@link Ops#CONTROL}. */
public enum RequestState {
  /** It was never requested, or ended so long ago that the account has forgotten it. */
  UNKNOWN,
  WAITING,
  /** An approver has declined a chain whose debit of {@code control} has the same id. */
  DECLINED,
  EXPIRED,
  /** It has settled or was refused, or a different transfer has the id of its debit. */
  DECIDED
}
