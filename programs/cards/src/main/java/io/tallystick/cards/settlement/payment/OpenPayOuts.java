package io.tallystick.cards.settlement.payment;

import io.tallystick.cards.scheme.event.settlement.PayOutDue;
import io.tallystick.cards.scheme.event.settlement.PayOutEnded;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The pay-outs that are due and have not ended, as long as they are tried. */
final class OpenPayOuts implements Projection.State {
  /** As long as an approved pay-out is tried. */
  private static final long TRIED_NS = Duration.ofDays(7).toNanos();

  /** With the row that made each due, oldest first. */
  private final Map<Payment, Settled> due = new LinkedHashMap<>();

  static Projection<OpenPayOuts> of(Ledger ledger) {
    Feed feed =
        Feed.ofCodes(Code.PAY_OUT_DUE, Code.PAY_OUT_ENDED)
            .notBefore(() -> ledger.newestNs() - TRIED_NS);
    return new Projection<>(
        ledger,
        Projection.Definition.of(
            "open-pay-outs-1/cards",
            feed,
            OpenPayOuts::new,
            KryoFormat.ofTransfers(payOuts -> payOuts.due.values().stream())));
  }

  @Override
  public void apply(Settled row) {

    if (row.code() == Code.PAY_OUT_DUE) {
      due.put(Payment.of(PayOutDue.of(row).payOut()), row);
    } else {
      due.remove(Payment.of(PayOutEnded.of(row).payOut()));
    }
  }

  @Override
  public void shorten(long cursorNs) {
    due.values().removeIf(row -> row.timestampNs() < cursorNs - TRIED_NS);
  }

  List<Payment> all() {
    return List.copyOf(due.keySet());
  }

  long fixedNs(Payment payment) {
    return due.get(payment).timestampNs();
  }
}
