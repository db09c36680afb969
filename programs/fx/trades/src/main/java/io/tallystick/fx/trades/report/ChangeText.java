package io.tallystick.fx.trades.report;

import io.tallystick.fx.trades.book.ChangeRequest;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeView;

/** Describes pending and completed changes of trades. */
public final class ChangeText {
  private ChangeText() {}

  /** Empty for a trade without any. */
  public static String of(TradeView view) {
    String change = change(view);
    if (!view.awaitsAdmission()) {
      return change;
    }
    String late =
        "admission pending: arrived after the cut-off, and settles only if the desk admits it";
    return change.isEmpty() ? late : change + "; " + late;
  }

  private static String change(TradeView view) {
    String other = view.trade().counterparty();
    String replacement = view.change().replacement().map(TradeId::toString).orElse("");
    return switch (view.change().kind()) {
      case NONE -> "";
      case CANCEL_REQUESTED -> "cancellation pending: stands until " + other + " cancels it too";
      case AMEND_REQUESTED ->
          "amendment " + replacement + " pending: stands until " + other + " agrees";
      case HELD ->
          "amendment pending: "
              + view.trade().replaces().orElseThrow()
              + " stands until the other bank agrees";
      case REPLACED -> "replaced by " + replacement;
    };
  }

  /** Such as {@code A asks to cancel A/17, the match of B/9}. */
  public static String of(ChangeRequest request, Amounts amounts) {
    return "%s asks to %s %s, the match of %s%s"
        .formatted(
            request.theirs().party(),
            request.action().text(),
            request.theirs().label(),
            request.ours().label(),
            request
                .replacement()
                .map(
                    trade ->
                        ": it would receive %s and pay %s on %s"
                            .formatted(
                                amounts.named(trade.receivedAmount(), trade.receivedCurrency()),
                                amounts.named(trade.paidAmount(), trade.paidCurrency()),
                                trade.terms().valueDate()))
                .orElse(""));
  }
}
