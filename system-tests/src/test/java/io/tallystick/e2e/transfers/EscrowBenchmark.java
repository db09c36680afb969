package io.tallystick.e2e.transfers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.EscrowAgent;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Against the node at {@code -Durl}: lists a million open escrows, and settles pairs of them
 * through an unguarded agent, each pair in a request of its own.
 */
class EscrowBenchmark {
  private static final long HOLDS = 1_000_000;
  private static final int CALLERS = 32;
  private static final long PAIRS = 60_000;
  private static final long HOLD_IDS = 57;

  private final String url = System.getProperty("url", "http://127.0.0.1:8080");

  private static TransferId hold(long number) {
    return TransferId.of(new Id(HOLD_IDS, number));
  }

  private static Transfer escrow(long number) {
    String ledger = number % 2 == 0 ? "EUR" : "USD";
    return Transfer.withId(hold(number))
        .debit("payer:" + ledger)
        .credit("payee:" + ledger)
        .amount(100)
        .ledger(ledger)
        .code(1)
        .pending(Duration.ofHours(1))
        .agent("agent:EUR")
        .build();
  }

  private static List<Transfer> settlement(long pair) {
    return new EscrowAgent("agent:EUR", "contra:EUR", "EUR", 1)
        .decides(
            "dvp-" + pair,
            List.of(
                Transfer.withId("shares-" + pair).posts(hold(2 * pair)).build(),
                Transfer.withId("cash-" + pair).posts(hold(2 * pair + 1)).build()));
  }

  @Test
  void listsAndSettles() throws Exception {
    try (LedgerClient ledger = LedgerClient.connect(ClientOptions.of(url))) {
      for (String code : List.of("EUR", "USD")) {
        ledger.createLedger(code);
        ledger.createAccounts(
            Stream.of("payer:", "payee:", "agent:", "contra:")
                .map(name -> NewAccount.of(name + code, code, 1))
                .toList());
      }
      long created =
          ledger.submitAll(
              LongStream.range(0, HOLDS).mapToObj(EscrowBenchmark::escrow).iterator(), other -> {});
      assertThat(created).isEqualTo(HOLDS);
      double pageMs = Math.max(pageMs(ledger, "", 100), pageMs(ledger, "?account=contra:EUR", 0));
      settle(ledger, 0);
      double perSecond = settle(ledger, PAIRS);
      System.out.printf("slowest page %.0f ms; %,.0f settlements/s%n", pageMs, perSecond);
      assertThat(pageMs).isLessThan(200);
      assertThat(perSecond).isGreaterThan(2_000);
    }
  }

  /** The slowest of ten pages, after one that warms the node up. */
  private static double pageMs(LedgerClient ledger, String query, int rows) {
    ledger.api().get("/v1/escrows" + query);
    long slowestNs = 0;
    for (int i = 0; i < 10; i++) {
      long begunNs = System.nanoTime();
      assertThat(ledger.api().get("/v1/escrows" + query).path("escrows")).hasSize(rows);
      slowestNs = Math.max(slowestNs, System.nanoTime() - begunNs);
    }
    return slowestNs / 1e6;
  }

  private static double settle(LedgerClient ledger, long firstPair) throws Exception {
    AtomicLong next = new AtomicLong(firstPair);
    Callable<Void> caller =
        () -> {
          for (long pair = next.getAndIncrement();
              pair < firstPair + PAIRS;
              pair = next.getAndIncrement()) {
            assertThat(ledger.submit(settlement(pair)).isSettled()).isTrue();
          }
          return null;
        };
    ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
    try {
      long begunNs = System.nanoTime();
      for (Future<Void> done : callers.invokeAll(java.util.Collections.nCopies(CALLERS, caller))) {
        done.get();
      }
      return PAIRS * 1e9 / (System.nanoTime() - begunNs);
    } finally {
      callers.shutdownNow();
    }
  }
}
