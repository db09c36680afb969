package io.tallystick.cards.app.cli;

import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.Sale;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.currency.Money;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collection;

/** Cases and their steps as tables and JSON. Amounts in JSON are minor units. */
final class DisputeView {
  private DisputeView() {}

  /** One row for each case. */
  static Listing<CaseState> cases(Collection<CaseState> cases, LocalDate today) {
    return Listing.of(cases, DisputeView::amount)
        .text("case", one -> one.step().caseName())
        .field("arn", one -> one.step().record().arn())
        .field("case", one -> one.step().record().reference())
        .column("issuer", one -> one.step().issuer())
        .column("acquirer", one -> one.step().acquirer())
        .column("reason", one -> one.step().reason())
        .column("stage", one -> one.step().stage().wireName())
        .field("currency", one -> one.step().record().currency())
        .amountField("chargeback", one -> one.step().chargeback())
        .amount("contested", one -> one.step().record().amount())
        .amount("with issuer", one -> one.step().withIssuer())
        .amountField("refunded", one -> one.step().refunded())
        .field("open", one -> one.isOpen(today))
        .text("waits for", one -> one.isOpen(today) ? one.waitsFor() : "closed")
        .field("waits_for", one -> one.isOpen(today) ? one.waitsFor() : null)
        .column("last day", one -> one.lastDay().orElse(null))
        .text(
            "refunded", one -> one.step().refunded() > 0 ? amount(one, one.step().refunded()) : "");
  }

  /** One row for each step of a sale. */
  static Listing<CaseState> steps(Sale sale) {
    return Listing.of(sale.steps(), DisputeView::amount)
        .column("booked", one -> one.booked().truncatedTo(ChronoUnit.SECONDS))
        .column("case", one -> one.step().record().reference())
        .column("stage", one -> one.step().stage().wireName())
        .column("member", one -> one.step().party())
        .column("file", one -> one.step().file())
        .amount("amount", one -> one.step().record().amount())
        .amountField("interchange_returned", one -> one.step().interchange())
        .amountField("fee", one -> one.step().fee())
        .text("text", one -> one.step().record().text())
        .column("evidence", one -> one.step().record().evidence())
        .field("text", one -> one.step().record().text());
  }

  private static String amount(CaseState state, long minorUnits) {
    return Money.named(minorUnits, state.step().record().currency());
  }
}
