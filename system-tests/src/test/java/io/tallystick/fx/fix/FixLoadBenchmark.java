package io.tallystick.fx.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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
        desk.launcher().line("account policy control --nobody").ok();
        for (int bank = 0; bank < BANKS; bank++) {
          desk.launcher()
              .line(
                  "fx pay-in B%d %s 900000000 --reference funds"
                      .formatted(bank, bank % 2 == 0 ? "HKD" : "SGD"))
              .ok();
        }
        desk.launcher().line("fx value-date open " + today).ok();
        desk.start(plain.at(url));

        long[] latencyMs = measure(desk.banks, today);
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
  private static long[] measure(List<FixBank> banks, LocalDate valueDate) {
    AtomicLongArray answeredNs = new AtomicLongArray(REPORTS);
    AtomicInteger accepted = new AtomicInteger();
    banks.forEach(
        bank ->
            bank.onMessage(
                ack -> {
                  answeredNs.set(Integer.parseInt(FixBank.fields(ack, 571)), System.nanoTime());
                  accepted.addAndGet(FixBank.fields(ack, 939).equals("0") ? 1 : 0);
                }));
    long startNs = System.nanoTime();
    for (int number = 0; number < REPORTS; number++) {
      LockSupport.parkNanos(startNs + number * INTERVAL_NS - System.nanoTime());
      banks
          .get(number % BANKS)
          .send(
              FixDesk.report(
                  Integer.toString(number), number % BANKS, 100 + number / BANKS, valueDate));
    }
    await().atMost(Duration.ofMinutes(1)).until(() -> accepted.get() == REPORTS);
    return IntStream.range(WARM_UP, REPORTS)
        .mapToLong(number -> (answeredNs.get(number) - startNs - number * INTERVAL_NS) / 1_000_000)
        .sorted()
        .toArray();
  }
}
