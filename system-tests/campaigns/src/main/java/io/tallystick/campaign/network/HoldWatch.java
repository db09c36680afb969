package io.tallystick.campaign.network;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Submission;
import io.tallystick.client.Transfer;
import io.tallystick.load.process.Required;
import io.tallystick.load.process.Sleep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Places holds, and compares their expiry with this process's monotonic clock. */
final class HoldWatch implements AutoCloseable {
  private static final long INTERVAL_MS = 500;
  private static final String PAYEE = "holds:payee";

  private final LedgerClient ledger;
  private final CaseLog log;
  private final List<HoldSeries> placed = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("holds"));

  /**
   * @param ledger a client of a node whose clock stays right
   */
  HoldWatch(LedgerClient ledger, CaseLog log) {
    this.ledger = ledger;
    this.log = log;
  }

  /** Requires that two right clocks are up. */
  void place(String account) {
    ledger.createAccounts(
        List.of(NewAccount.of(account, "EUR", 1), NewAccount.of(PAYEE, "EUR", 1)));
    long beganNanos = System.nanoTime();
    Submission submission = ledger.submit(holds(account));
    HoldSeries series = new HoldSeries(account, new Call(beganNanos, System.nanoTime()));
    Required.that(
        submission.isSettled(), CampaignError.REFUSED, "valid holds got " + submission.rows());
    placed.add(series);
    threads.execute(() -> watch(series));
  }

  private static List<Transfer> holds(String account) {
    return IntStream.range(0, HoldSeries.TIMEOUTS.size())
        .mapToObj(
            hold ->
                Transfer.withId(account + ":" + hold)
                    .debit(account)
                    .credit(PAYEE)
                    .amount(HoldSeries.amount(hold))
                    .ledger("EUR")
                    .code(1)
                    .pending(HoldSeries.TIMEOUTS.get(hold))
                    .build())
        .toList();
  }

  private void watch(HoldSeries series) {
    Optional<String> finding = Optional.empty();
    while (finding.isEmpty() && !threads.isShutdown()) {
      try {
        finding = read(series, series::expiredEarly);
      } catch (TallystickException unavailable) {
        log.note("could not read " + series.account() + ": " + unavailable.code());
      }
      Sleep.forMs(INTERVAL_MS);
    }
    finding.ifPresent(log::found);
  }

  private Optional<String> read(HoldSeries series, BiFunction<Long, Call, Optional<String>> rule) {
    long beganNanos = System.nanoTime();
    long pending = ledger.account(series.account()).orElseThrow().balances().debitsPending();
    return rule.apply(pending, new Call(beganNanos, System.nanoTime()));
  }

  /** Requires that the ledger has been settling for some seconds. */
  void checkOverdue() {
    placed.forEach(series -> read(series, series::overdue).ifPresent(log::found));
  }

  /** Voids the open holds, whose expiry would add batches to a ledger that must be idle. */
  void finish() {
    close();
    checkOverdue();
    for (HoldSeries series : placed) {
      ledger.submit(
          holds(series.account()).stream()
              .map(hold -> Transfer.withId(hold.id().text() + ":void").voids(hold.id()).build())
              .toList());
    }
  }

  /** Waits for the last reads, which end within the client's time for retries. */
  @Override
  public void close() {
    threads.shutdown();
    while (!threads.isTerminated()) {
      Sleep.forMs(INTERVAL_MS);
    }
  }
}
