package io.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * How long a test waits for its ledger. The tests only declare a currency, so the node for the next
 * one is rarely ready. Run it alone, since the first figure is that of a cold JVM.
 */
@ExtendWith(TallystickExtension.class)
class StartBenchmark {
  private static final int TESTS = 31;
  private static final List<Long> WAITS_MS = new ArrayList<>();
  private static final List<Long> CPU_MS = new ArrayList<>();

  private long beganNanos;

  @RegisterExtension
  final BeforeEachCallback stopwatch =
      context -> {
        CPU_MS.add(cpuMs());
        beganNanos = System.nanoTime();
      };

  @RepeatedTest(TESTS)
  void declaresACurrency(TestLedger ledger) {
    WAITS_MS.add(Duration.ofNanos(System.nanoTime() - beganNanos).toMillis());
    if (WAITS_MS.size() == 1) {
      System.out.printf("first ledger: %d ms of CPU time%n", cpuMs() - CPU_MS.get(0));
    }
    ledger.client().createLedger("EUR");
  }

  @AfterAll
  static void report() {
    List<Long> further = WAITS_MS.stream().skip(1).sorted().toList();
    long medianMs = further.get(further.size() / 2);
    System.out.printf(
        "first ledger after %d ms; further ones: median %d ms, longest %d ms, %d ms of CPU time a"
            + " test%n",
        WAITS_MS.get(0),
        medianMs,
        further.get(further.size() - 1),
        (cpuMs() - CPU_MS.get(1)) / further.size());
    assertThat(WAITS_MS.get(0)).isLessThan(3_000);
    assertThat(medianMs).isLessThan(200);
  }

  private static long cpuMs() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
  }
}
