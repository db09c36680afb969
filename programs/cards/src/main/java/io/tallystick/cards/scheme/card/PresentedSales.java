package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** The recently cleared sales of an advice's card. If they include its own, it holds nothing. */
public final class PresentedSales {
  /** How long after its presentment an advice may still leave a switch's queue. */
  private static final Duration DELAY_MAX = Duration.ofDays(7);

  private final Ledger ledger;
  private final CardRequest advice;
  private final long fromNs;
  private final Set<String> arns = new HashSet<>();

  /**
   * @param nowNs nanoseconds since 1970
   */
  public PresentedSales(Ledger ledger, CardRequest advice, long nowNs) {
    this.ledger = ledger;
    this.advice = advice;
    this.fromNs = nowNs - DELAY_MAX.toNanos();
  }

  /** Whether the advice's sale has cleared on a kept card. */
  public boolean includeKept(CardAccounts card) {
    ledger.history(
        card.debtAccount(),
        fromNs,
        row -> {
          if (row.code() == Code.CHARGE) {
            add(row);
          }
          return true;
        });
    return includeAdvised();
  }

  /** Whether the advice's sale has cleared on a routed card. */
  public boolean includeRouted() {
    ledger.forEach(
        Query.of(Code.ROUTED_MATCH)
            .with(RouteKey.tag(advice.key().token()))
            .between(fromNs, Long.MAX_VALUE),
        this::add);
    return includeAdvised();
  }

  private void add(Settled row) {
    RecordMatched.read(row).ifPresent(note -> arns.add(note.arn()));
  }

  private boolean includeAdvised() {
    return new Originals(ledger)
        .find(arns).values().stream()
            .filter(sale -> sale.kind().isDebit() && sale.acquirer().equals(advice.acquirer()))
            .anyMatch(sale -> References.of(sale.line()).areOf(advice));
  }
}
