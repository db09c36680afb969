package io.tallystick.rehearsal.bilateral;

import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.CounterpartyEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.RunEvent;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks a new order against the decisions that the approver has really made. */
record OrderControls(Site site, Tally tally) {
  void check(Tally.Fixed ordered, Amount amount, Instant at) {
    if (!site.requestedSingly.contains(ordered.terms.fixing())) {
      checkRun(ordered.terms.valueDate(), amount);
    }
    checkStop(ordered.terms.fixing().counterparty());
    checkRisk(ordered, at);
  }

  private void checkRun(LocalDate valueDate, Amount amount) {
    long approved =
        site.approver
            .approved(RunEvent.Approved.class)
            .filter(
                run ->
                    run.valueDate().equals(valueDate)
                        && run.total().currency().equals(amount.currency()))
            .mapToLong(run -> run.total().size())
            .sum();
    Check.ONLY_APPROVED_RUNS.that(
        tally.ordered(Tally.currency(amount), valueDate, site.requestedSingly) + amount.size()
            <= approved,
        "%s orders %s beyond its approved runs of %s",
        site.name,
        amount.text(),
        valueDate);
  }

  private void checkStop(String counterparty) {
    Instant stoppedAt = tally.stoppedAt.get(counterparty);
    Check.STOPS_HOLD.that(
        stoppedAt == null
            || site.approver
                .approved(CounterpartyEvent.Resumed.class)
                .anyMatch(new CounterpartyEvent.Resumed(counterparty, stoppedAt)::equals),
        "%s pays %s, which it has stopped",
        site.name,
        counterparty);
  }

  private void checkRisk(Tally.Fixed ordered, Instant at) {
    FixingName name = ordered.terms.fixing();
    long limit = 100 * site.limitsUsd.get(name.counterparty());
    long exposure = exposure(ordered, tally::hasPaid);
    long unreleased =
        exposure(ordered, one -> tally.hasPaid(one) && releases(one).findAny().isEmpty());
    long overdue =
        owedCents(
            ordered,
            (one, currency) ->
                at.isAfter(currency.closes(currency.payableOn(one.terms.valueDate(), one.madeAt)))
                    && (!tally.isRefund(one, currency)
                        || at.isAfter(one.madeAt.plus(Duration.ofDays(5)))));
    boolean isReleased =
        releases(ordered)
            .anyMatch(
                one ->
                    unreleased <= Math.max(limit, one.exposure().minor())
                        && overdue <= one.overdue().minor());
    Check.RISK_IS_LIMITED.that(
        (exposure <= limit && overdue == 0) || isReleased,
        "%s pays %s without a release, at an exposure of %d cents, a limit of %d, and %d overdue",
        site.name,
        name,
        exposure,
        limit,
        overdue);
  }

  private Stream<CounterpartyEvent.Released> releases(Tally.Fixed fixing) {
    return site.approver
        .approved(CounterpartyEvent.Released.class)
        .filter(one -> one.payables().contains(fixing.terms.fixing()));
  }

  private long exposure(Tally.Fixed ordered, Predicate<Tally.Fixed> isPaid) {
    List<Tally.Fixed> paid =
        tally.of(ordered.terms.fixing().counterparty()).filter(isPaid.or(ordered::equals)).toList();
    return owedCents(ordered, (one, any) -> paid.stream().anyMatch(one::isExchangedFor));
  }

  private long owedCents(Tally.Fixed ordered, BiPredicate<Tally.Fixed, Currency> counts) {
    return tally.owedCents(
        ordered.terms.fixing().counterparty(),
        counts.and((one, currency) -> !tally.mayBeClaim(one, currency)));
  }
}
