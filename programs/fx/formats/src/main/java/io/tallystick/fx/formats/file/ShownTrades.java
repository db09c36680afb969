package io.tallystick.fx.formats.file;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.formats.source.MessageFile;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.PlausibleRates;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.approval.ShownRows;
import java.io.IOException;
import java.time.Instant;

/** Describes trades, amendments and cancellations to their approver. */
public final class ShownTrades {
  private final Scales scales;

  private final PlausibleRates rates;

  public ShownTrades(DeskRules rules) {
    this.scales = rules.scales();
    this.rates = new PlausibleRates(rules.tables().rates(), scales);
  }

  /** Reads a file to its end. */
  ShownRows of(MessageFile file) throws IOException {
    ShownRows rows = new ShownRows();
    while (true) {
      try {
        TradeMessage message = file.next();
        if (message == null) {
          return rows;
        }
        add(message, rows);
      } catch (TallystickException refusal) {
        if (refusal.kind() != ErrorKind.INVALID && refusal.kind() != ErrorKind.UNPROCESSABLE) {
          throw refusal;
        }
        rows.add("Line " + file.number() + " is refused: " + refusal.code() + '.');
      }
    }
  }

  private void add(TradeMessage message, ShownRows rows) {
    rows.name(message.bank());
    String earlier = message.bank() + '/' + message.replaces();
    if (message.stated().isEmpty()) {
      rows.add("Cancels " + earlier + '.');
      return;
    }
    Trade trade = message.trade();
    rows.count(
        "amounts sold", trade.paidCurrency(), trade.paidAmount(), scales.of(trade.paidCurrency()));
    rows.add(
        warning(trade)
            + (message.isNew() ? "Captures " : "Replaces " + earlier + " by ")
            + text(trade)
            + '.');
  }

  public ShownRows amendment(Trade before, Trade after) {
    return new ShownRows()
        .name(before.label())
        .add(warning(after) + "Replaces " + text(before) + " by " + text(after) + '.');
  }

  public ShownRows cancellation(TradeView view) {
    String match = view.match().map(id -> ", and its match " + id).orElse("");
    return new ShownRows()
        .name(view.trade().label())
        .add("Cancels " + text(view.trade()) + match + '.');
  }

  /** Takes the newest rates and quotes none, so neither time nor a daily rate voids an approval. */
  private String warning(Trade trade) {
    return rates.refusal(trade.terms(), Instant.MAX).isPresent()
        ? "Warning: this rate is more than ten times away from the desk's, so expect a refusal. "
        : "";
  }

  private String text(Trade trade) {
    Amounts amounts = new Amounts(scales);
    return "%s (%s pays %s and receives %s from %s on %s)"
        .formatted(
            trade.label(),
            trade.party(),
            amounts.named(trade.paidAmount(), trade.paidCurrency()),
            amounts.named(trade.receivedAmount(), trade.receivedCurrency()),
            trade.counterparty(),
            trade.terms().valueDate());
  }
}
