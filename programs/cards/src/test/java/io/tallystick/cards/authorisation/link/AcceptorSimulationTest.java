package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import io.tallystick.cards.authorisation.routed.log.InMemoryCardNumbers;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Seeded runs of {@link SimulatedSale}s on a {@link SimulatedNetwork}. After every event, each
 * delivered approval is backed and no key holds twice. At the end, whatever only got 91 is
 * released, unless an acceptor that received it has died. {@code -Dacceptor.seed=17} runs one seed.
 */
class AcceptorSimulationTest {
  private static final int SALES = 20;
  private static final int FAULTS_MS = 40_000;

  /** One run. It finds the holds in the ledger's transfers, without the acceptor's classes. */
  private static final class Run {
    final Issuing issuing = new Issuing();
    final List<SimulatedSale> sales = new ArrayList<>();
    final Map<Long, String> rrnByNetworkId = new HashMap<>();
    final Map<PublicId, Settled> open = new HashMap<>();
    final long seed;

    /** Otherwise the card runs out of funds. */
    final boolean isRich;

    long readToNs;

    Run(long seed) {
      this.seed = seed;
      this.isRich = seed % 3 != 0;
    }

    void play(Set<String> seen) {
      Random random = new Random(seed);
      issuing.fund(Samples.CARD, "EUR", isRich ? 1_000_000 : 9_000);
      Clearer.load(
          issuing.ledger,
          Map.of(
              TableName.HOLDS, SimulatedSale.SHORT_MCC + ",," + SimulatedSale.SHORT_SECONDS + ","));
      SimulatedNetwork network =
          new SimulatedNetwork(
              new SimulatedNetwork.Site(issuing.ledger, issuing.ledger, Clearer.KEYS, issuing),
              random,
              new SimulatedNetwork.Faults(FAULTS_MS, 1),
              new InMemoryCardNumbers(issuing.clock),
              OwedLimits.DEFAULT);
      for (int number = 1; number <= SALES; number++) {
        SimulatedSale sale = new SimulatedSale(number, network, issuing, random, seen);
        sales.add(sale);
        network.schedule(random.nextInt(FAULTS_MS - 10_000), sale::begin);
      }
      boolean hasEnded = network.run(this::check);
      assertThat(issuing.log)
          .as("seed %d", seed)
          .filteredOn(line -> !line.matches("signed on.*|.*simulated outage"))
          .isEmpty();
      SimulatedSale busiest = Collections.max(sales, Comparator.comparing(one -> one.story.size()));
      require(hasEnded, "the run does not end", busiest);
      for (SimulatedSale sale : sales) {
        require(held(sale) <= sale.remaining(), "a hold without an approval remains", sale);
      }
      assertThat(issuing.alarms).as("seed %d", seed).isEmpty();
    }

    void check() {
      readHolds();
      for (SimulatedSale sale : sales) {
        long held = held(sale);
        boolean isBacked =
            (sale.hasAdvice() && !isRich)
                ? sale.promised() == 0 || !holds(sale).isEmpty()
                : held >= sale.promised();
        require(isBacked, "an approval is not backed", sale);
        require(holds(sale).size() <= 1 && held <= sale.requested(), "a key holds twice", sale);
      }
    }

    void readHolds() {
      Deque<Settled> oldestFirst = new ArrayDeque<>();
      issuing.ledger.history(issuing.token, readToNs + 1, oldestFirst::offerFirst);
      readToNs = issuing.ledger.newestNs();
      for (Settled row : oldestFirst) {
        if (row.phase().type() == Phase.Type.HOLD) {
          open.put(row.id(), row);
          rrnByNetworkId.computeIfAbsent(
              row.data().data64(), id -> row.note().split("\\|", -1)[11]);
        } else if (row.phase().endsHold()) {
          open.remove(row.phase().hold());
        }
      }
    }

    List<Settled> holds(SimulatedSale sale) {
      List<Settled> holds = new ArrayList<>();
      for (Settled hold : open.values()) {
        if (rrnByNetworkId.get(hold.data().data64()).equals(sale.rrn)) {
          holds.add(hold);
        }
      }
      return holds;
    }

    long held(SimulatedSale sale) {
      return holds(sale).stream().mapToLong(hold -> hold.movement().amount()).sum();
    }

    void require(boolean holds, String violation, SimulatedSale sale) {
      if (!holds) {
        throw new AssertionError(
            "seed %d: %s: %d held, %d promised%n%s"
                .formatted(
                    seed, violation, held(sale), sale.promised(), String.join("\n", sale.story)));
      }
    }
  }

  @Test
  void everyApprovalIsBackedAndNothingElseStaysOnHold() {
    Set<String> seen = new TreeSet<>();
    Long only = Long.getLong("acceptor.seed");
    if (only != null) {
      new Run(only).play(seen);
      return;
    }
    for (int seed : Seeds.from(1, 30, 100)) {
      new Run(seed).play(seen);
    }
    assertThat(seen)
        .contains(
            "request 91 00",
            "request 00 91",
            "request 91 12",
            "request 91 91",
            "request 10",
            "request 51",
            "increment 91 00",
            "increment 00 91",
            "increment 91 91",
            "stand-in after 91",
            "request 94",
            "named after midnight",
            "advice after its presentment");
  }
}
