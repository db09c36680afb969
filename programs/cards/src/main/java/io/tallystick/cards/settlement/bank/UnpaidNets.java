package io.tallystick.cards.settlement.bank;

import io.tallystick.cards.scheme.event.settlement.PayOutDue;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.settlement.payment.DuePayOuts;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.event.PayOutBooked;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * By settlement account, the minor units that became due as a pay-out and have not left since: the
 * order is on its way, or was declined, withdrawn, given up, rejected or returned. Any later
 * pay-out to the member lowers the amount, except as far as it takes the place of a withheld net. A
 * window may have spent it, so it is an upper limit.
 */
final class UnpaidNets implements Projection.State {
  private final Map<String, Long> byAccount = new TreeMap<>();

  /** Code of the previous row, which shows a row's kind of chain. */
  private int previous;

  /** Present only if the previous row is a manual pay-out. */
  private Optional<Manual> manual = Optional.empty();

  /** A manual pay-out from a settlement account, and the amount that was unpaid before it. */
  private record Manual(String account, long amount, long unpaid) {}

  static Projection<UnpaidNets> of(Ledger ledger) {
    Feed feed =
        Feed.ofCodes(
            Code.PAY_OUTS_FIXED,
            Code.NET_WITHHELD,
            Code.COLLATERAL_RETURNED,
            Code.PAY_OUT_DUE,
            Code.PAY_OUT_ENDED,
            Code.PAY_OUT,
            Codes.BANK_BACK);
    return new Projection<>(
        ledger,
        Projection.Definition.of(
            "unpaid-nets-2/cards", feed, UnpaidNets::new, KryoFormat.of(UnpaidNets.class)));
  }

  @Override
  public void apply(Settled row) {
    Movement moved = row.movement();
    Optional<Manual> before = manual;
    manual =
        PayOutBooked.read(row)
            .filter(payOut -> !DuePayOuts.isAutomatic(payOut.reference()))
            .map(any -> new Manual(moved.debit(), moved.amount(), unpaid(moved.debit())));
    if (row.code() == Code.PAY_OUT_DUE && previous != Code.COLLATERAL_RETURNED) {
      PayOut due = PayOutDue.of(row).payOut();
      add(Accounts.settlement(due.member(), due.currency()), due.amount());
    } else if (isWithheldAgain(row)) {
      add(settlementOf(moved.credit()), -moved.amount());
    } else if (row.code() == Code.NET_WITHHELD && moved.credit().equals(Accounts.MARKED)) {
      before
          .filter(payOut -> payOut.account().equals(settlementOf(moved.debit())))
          .ifPresent(payOut -> countAgain(payOut, moved.amount()));
    } else if (row.code() == Code.PAY_OUT || row.code() == Codes.BANK_BACK) {
      add(moved.debit(), -moved.amount());
      add(moved.credit(), moved.amount());
    }
    previous = row.code();
  }

  /** The part of a pay-out that has replaced a withheld net has paid no other net. */
  private void countAgain(Manual payOut, long replaced) {
    byAccount.remove(payOut.account());
    add(payOut.account(), payOut.unpaid() - (payOut.amount() - replaced));
  }

  private static String settlementOf(String withheld) {
    String currency = withheld.substring(withheld.lastIndexOf(':') + 1);
    return Accounts.settlement(Accounts.memberOf(withheld), currency);
  }

  private long unpaid(String account) {
    return byAccount.getOrDefault(account, 0L);
  }

  private boolean isWithheldAgain(Settled row) {
    return row.code() == Code.NET_WITHHELD
        && previous == Code.PAY_OUT_ENDED
        && row.movement().debit().equals(Accounts.MARKED);
  }

  private void add(String account, long change) {
    long amount = unpaid(account) + change;
    if (amount > 0 && AccountKind.SETTLEMENT.includes(account)) {
      byAccount.put(account, amount);
    } else {
      byAccount.remove(account);
    }
  }

  Map<String, Long> byAccount() {
    return new TreeMap<>(byAccount);
  }
}
