package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import io.tallystick.traffic.fix.BankSession;
import io.tallystick.traffic.fix.Deal;
import io.tallystick.traffic.fix.FixMessage;
import io.tallystick.traffic.link.Connector;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ten banks send 1,000 reports a second while the desk settles them. Latency counts from the time
 * at which a report was due, so a stalled sender hides nothing.
 */
class FixLoadBenchmark {
  private static final int BANKS = 10;
  private static final int PER_SECOND = 1_000;
  private static final int WARM_UP = Integer.getInteger("warmUpSeconds", 20) * PER_SECOND;
  private static final int REPORTS = WARM_UP + Integer.getInteger("seconds", 20) * PER_SECOND;
  private static final long INTERVAL_NS = 1_000_000_000 / PER_SECOND;

  @TempDir Path folder;

  @Test
  void acknowledgementsTakeUnder250MillisecondsAtP99() throws Exception {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    // Without the options that make the processes of tests start quickly.
    Launcher plain = Launcher.in(folder).with("TALLYSTICK_JAVA_OPTS", "");
    try (Running node = plain.start("start", "--without-cassandra", "--port", FreePorts.next())) {
      URI url = node.awaitUrl();
      try (FixDesk desk = new FixDesk(folder, url, BANKS)) {
        desk.launcher().line("policy set control --no-approvals").ok();
        for (int bank = 0; bank < BANKS; bank++) {
          desk.launcher()
              .line(
                  "fx member pay-in B%d %s 900000000 --reference funds"
                      .formatted(bank, bank % 2 == 0 ? "HKD" : "SGD"))
              .ok();
        }
        desk.launcher().line("fx value-date open " + today).ok();
        desk.serve(plain.at(url));

        long[] latencyMs = measure(desk, today);
        long settled =
            Pattern.compile("trades settled: ([0-9]+)")
                .matcher(desk.server().out().replace(",", ""))
                .results()
                .mapToLong(one -> Long.parseLong(one.group(1)))
                .sum();
        long p99 = latencyMs[latencyMs.length * 99 / 100];
        System.out.printf(
            "%d reports: p50 %d ms, p99 %d ms, max %d ms; %d trades settled meanwhile%n",
            latencyMs.length,
            latencyMs[latencyMs.length / 2],
            p99,
            latencyMs[latencyMs.length - 1],
            settled);
        assertThat(settled).isGreaterThan(REPORTS / 4);
        assertThat(p99).isLessThan(250);
      }
    }
  }

  /** The latencies after the warm-up, in ascending order. */
  private static long[] measure(FixDesk desk, LocalDate today) throws Exception {
    try (Connector connector = new Connector()) {
      List<BankSession> banks = new ArrayList<>();
      for (int bank = 0; bank < BANKS; bank++) {
        banks.add(BankSession.logOn(connector, desk.address(bank), InstantSource.system()));
      }
      List<CompletableFuture<Long>> latenciesMs = new ArrayList<>();
      long startNs = System.nanoTime();
      for (int number = 0; number < REPORTS; number++) {
        long dueNs = startNs + number * INTERVAL_NS;
        LockSupport.parkNanos(dueNs - System.nanoTime());
        latenciesMs.add(
            banks
                .get(number % BANKS)
                .send(report(number, today))
                .thenApply(
                    ack -> {
                      assertThat(ack.isAccepted()).as(ack.outcome()).isTrue();
                      return (System.nanoTime() - dueNs) / 1_000_000;
                    }));
      }
      long[] all = latenciesMs.stream().mapToLong(CompletableFuture::join).toArray();
      return Arrays.stream(all, WARM_UP, REPORTS).sorted().toArray();
    }
  }

  /** A bank with an even number buys from the next one. */
  private static FixMessage report(int number, LocalDate today) {
    int buyer = (number - number % 2) % BANKS;
    return new Deal(number / 2, buyer, buyer + 1, today, today)
        .report(
            number % 2 == 0 ? Deal.Side.BUY : Deal.Side.SELL,
            Integer.toString(number),
            Instant.now());
  }
}
