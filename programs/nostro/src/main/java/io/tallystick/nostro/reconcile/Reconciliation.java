package io.tallystick.nostro.reconcile;

import java.time.LocalDate;
import java.util.List;

/**
 * A nostro account on one day: the bank's balance, the ledger's, and the items that explain the
 * difference.
 *
 * <p>{@code closing − ours = Σ only the bank − Σ only the ledger + unexplained}. Amounts are minor
 * units, positive for credits.
 *
 * @param nostro short name
 * @param opening at the bank, on the first statement of the day
 * @param closing at the bank, on the last statement of the day
 * @param ours what the account should hold by members' money and forward-dated credits in the
 *     ledger
 * @param matched entries of the day in both books
 * @param onlyBank entries not yet attributed to a member, and gaps between statements
 * @param onlyLedger orders that the bank has not executed, pay-ins that it has not reported
 * @param inDoubt open items that neither balance includes, such as a conflicting statement
 * @param forward credits that still wait for their value date; they explain no difference
 * @param swept cash that is in the sweep account at the end of the day; neither balance includes it
 */
public record Reconciliation(
    String nostro,
    String currency,
    LocalDate day,
    long opening,
    long closing,
    long ours,
    List<Line> matched,
    List<Line> onlyBank,
    List<Line> onlyLedger,
    List<Line> inDoubt,
    List<Line> forward,
    long swept) {
  public Reconciliation {
    matched = List.copyOf(matched);
    onlyBank = List.copyOf(onlyBank);
    onlyLedger = List.copyOf(onlyLedger);
    inDoubt = List.copyOf(inDoubt);
    forward = List.copyOf(forward);
  }

  /**
   * A line of the comparison.
   *
   * @param name of an open item, for commands; empty for other lines
   * @param what description
   */
  public record Line(String name, String what, long amount) {}

  /** The remaining difference. Anything but 0 is an error in one of the books. */
  public long unexplained() {
    return closing - ours - sum(onlyBank) + sum(onlyLedger);
  }

  /** Whether both books agree and no items are open. */
  public boolean isEven() {
    return onlyBank.isEmpty() && onlyLedger.isEmpty() && inDoubt.isEmpty() && unexplained() == 0;
  }

  static long sum(List<Line> lines) {
    return lines.stream().mapToLong(Line::amount).sum();
  }
}
