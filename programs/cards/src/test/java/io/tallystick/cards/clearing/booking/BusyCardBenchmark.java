package io.tallystick.cards.clearing.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.link.Issuing;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The CPU time for many sales on one card. It includes that of the ledger, which is in memory. */
class BusyCardBenchmark {
  /** At most 4,500, which the card's balance covers. */
  private static final int SALES = Integer.getInteger("sales", 3_000);

  @ParameterizedTest
  @EnumSource
  void thousandsOfSalesOnOneCardClearInSeconds(BusyCard.Shape shape) throws IOException {
    try (Issuing issuing = new Issuing()) {
      BusyCard busy = new BusyCard(issuing, shape, SALES, 0);
      ThreadMXBean threads = ManagementFactory.getThreadMXBean();
      long beganNs = threads.getCurrentThreadCpuTime();

      List<String> marks = busy.clear();

      Duration cpu = Duration.ofNanos(threads.getCurrentThreadCpuTime() - beganNs);
      System.out.printf(
          "%s: %d sales, %d ms of CPU time, %d submissions, %d rows of history%n",
          shape, SALES, cpu.toMillis(), busy.submissions, busy.historyRows);
      assertThat(marks).hasSize(SALES).containsOnly("matched");
      assertThat(cpu).isLessThan(Duration.ofSeconds(10));
    }
  }
}
