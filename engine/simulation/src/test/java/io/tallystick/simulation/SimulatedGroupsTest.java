package io.tallystick.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Simulated groups of nodes with faults. */
@ExtendWith(QuietNodes.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SimulatedGroupsTest {
  private static final Logger LOG = LoggerFactory.getLogger(SimulatedGroupsTest.class);
  private static final int SEEDS = Seeds.size(12, 150);
  private static final int THREADS = 2;

  private SimulationTotals totals;

  @BeforeAll
  void run() {
    totals =
        SimulationRuns.run(Seeds.or(1), SEEDS, THREADS, SimulationPlan.standard(), result -> {});
    LOG.info(
        "{} seeds: {} batches, {} transfers, {} restarts, faults {}",
        totals.runs(),
        totals.batches(),
        totals.transfers(),
        totals.restarts(),
        totals.faults());
  }

  @Test
  void everyPromiseHoldsUnderEverySeed() {
    assertThat(totals.runs()).isEqualTo(SEEDS);
    assertThat(totals.findings())
        .as(
            totals.findings().stream()
                .map(
                    found ->
                        "./tallystick simulate --seed "
                            + found.seed()
                            + ": "
                            + found.promise()
                            + ": "
                            + found.what())
                .collect(Collectors.joining("; ")))
        .isEmpty();
  }

  @Test
  void muchGetsDoneAndEveryFaultTakesPlace() {
    assertThat(totals.transfers()).isGreaterThan(100 * SEEDS);
    assertThat(totals.answers()).isGreaterThan(100 * SEEDS);
    assertThat(totals.reads()).isGreaterThan(SEEDS);
    assertThat(totals.restarts()).isGreaterThan(2 * SEEDS);
    assertThat(totals.leaders()).isGreaterThan(2 * SEEDS);
    assertThat(totals.memberChanges()).isGreaterThan(SEEDS);
    assertThat(totals.fetches()).isPositive();
    assertThat(totals.faults().keySet()).containsExactlyInAnyOrder(FaultKind.values());
  }

  @Test
  void aSeedReplaysExactly() {
    SimulationMemory used = new SimulationMemory();
    for (int seed : Seeds.from(1, 2, 6)) {
      SimulationResult once = run(seed, new SimulationMemory());
      SimulationResult again = run(seed, used);
      assertThat(again).isEqualTo(once);
      assertThat(once.events()).isGreaterThan(1_000);
    }
  }

  /**
   * These seeds once found bugs, and run in addition to the seeds of every build. They become
   * useless when faults or their weights change.
   */
  @Test
  void seedsThatFoundSomethingHold() {
    SimulationMemory memory = new SimulationMemory();
    for (long seed :
        new long[] {
          911_554,
          7_701_043,
          21_003_348,
          7_120_029_077L,
          300_000_181,
          310_000_953,
          473_955_769,
          473_955_793,
          473_955_803
        }) {
      assertThat(run(seed, memory).what()).as("seed %d", seed).isNull();
    }
  }

  @Test
  void everySeedIsARunOfItsOwn() {
    SimulationMemory memory = new SimulationMemory();
    assertThat(run(1, memory).traceHash()).isNotEqualTo(run(2, memory).traceHash());
  }

  private static SimulationResult run(long seed, SimulationMemory memory) {
    return new Simulation(seed, SimulationPlan.standard(), memory).run();
  }
}
