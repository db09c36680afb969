package io.tallystick.program.ledger;

import io.tallystick.client.Balances;
import java.util.List;

/**
 * The foreign transfers on one account since its last quarantine, and its open holds.
 *
 * @param owner code of the participant that owns the account; empty for operators
 * @param ledger a currency, or {@link Ops#LEDGER}
 * @param balances as the ledger has them, foreign money included
 * @param amount foreign credits less foreign debits, in minor units
 * @param count number of the transfers
 * @param transfers the newest of them, oldest first
 * @param holds oldest first; listed only by {@link Ledger.Search#COMPLETE}
 * @param isClosed whether a hold has closed the account
 * @param quarantines number of the account's earlier quarantines
 */
public record ForeignActivity(
    String account,
    String owner,
    String ledger,
    Balances balances,
    long amount,
    int count,
    List<ForeignTransfer> transfers,
    List<ForeignTransfer> holds,
    boolean isClosed,
    int quarantines) {
  public ForeignActivity {
    transfers = List.copyOf(transfers);
    holds = List.copyOf(holds);
  }

  /** Whether there is nothing to report. */
  public boolean isEmpty() {
    return !needsQuarantine() && !Turnover.isFull(balances);
  }

  /** Whether foreign transfers or holds remain. Programs hold nothing on these accounts. */
  public boolean needsQuarantine() {
    return count > 0 || !holds.isEmpty() || isHeld();
  }

  /** Whether a hold reserves an amount on the account, or has closed it. */
  public boolean isHeld() {
    return isClosed || balances.debitsPending() > 0 || balances.creditsPending() > 0;
  }

  /** The holds that only an operator can void for the owner: they debit another participant. */
  public List<ForeignTransfer> holdsOfOthers() {
    return holds.stream().filter(this::isOfOther).toList();
  }

  /** The holds that the account's owner can void. */
  public List<ForeignTransfer> ownHolds() {
    return holds.stream().filter(hold -> !isOfOther(hold)).toList();
  }

  private boolean isOfOther(ForeignTransfer hold) {
    String debit = hold.movement().debit();
    return !owner.isEmpty() && (debit.startsWith("@") || debit.startsWith("0x"));
  }

  /** Whether a program uses the account. */
  public boolean concerns(AccountKind.Program program) {
    return AccountKind.of(account).orElseThrow().isUsedBy(program);
  }
}
