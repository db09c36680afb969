package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.Advice;
import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import java.util.List;

/** Compares a net that is not agreed with the counterparty's advices for its value date. */
public final class NetDifferences {
  private NetDifferences() {}

  /**
   * A sentence for each unused advice in its currencies; empty while the advice is only missing.
   */
  public static List<String> of(Fixing net, CounterpartyBook book) {
    return book.advices().stream()
        .filter(
            advice ->
                advice.state() == Advice.State.OPEN
                    && advice.valueDate().equals(net.valueDate())
                    && advice.amount().minor() != 0)
        .filter(
            advice ->
                net.leg(advice.amount().currency())
                    .map(leg -> leg.advice().isEmpty())
                    .orElseGet(() -> net.terms().amounts().contains(advice.amount().with(0))))
        .map(
            advice ->
                "%s advises that we %s (%s), and by our net we %s"
                    .formatted(
                        book.counterparty(),
                        advice.amount().directed(),
                        advice.reference()
                            + (advice.trades() == 0 ? "" : ", trades: " + advice.trades()),
                        net.leg(advice.amount().currency())
                            .map(leg -> leg.amount().directed())
                            .orElse("settle nothing in that currency")))
        .toList();
  }
}
