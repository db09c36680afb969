package io.tallystick.cards.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The demonstration on an in-memory ledger whose policy requires no approvals. */
@Tag("ci")
class DemoRunTest {
  private final InMemoryLedger memory = InMemoryLedger.unsigned(Code::isOurs);
  private final Ledger ledger =
      new ForwardingLedger(memory) {
        @Override
        public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
          List<RowResult> results = super.submit(rows).join();
          if (results.get(0).isWaiting()) {
            results = Collections.nCopies(rows.size(), RowResult.of(memory.approveAll().get(0)));
          }
          return CompletableFuture.completedFuture(results);
        }
      };

  /** Windows close beside the files, and a request and its approval must be one step. */
  private Ledger synchronised() {
    return (Ledger)
        java.lang.reflect.Proxy.newProxyInstance(
            Ledger.class.getClassLoader(),
            new Class<?>[] {Ledger.class},
            (proxy, method, arguments) -> {
              synchronized (memory) {
                return method.invoke(ledger, arguments);
              }
            });
  }

  @AfterEach
  void everyCreditIsBacked() {
    assertThat(new Audit(memory).unbacked()).isEmpty();
  }

  /** One presentment leaves the last window without volume, as late closes can. */
  @ParameterizedTest
  @ValueSource(ints = {1, 16, 100})
  void theLastWindowIsHeldAtAnySize(int presentments, @TempDir Path folder) throws IOException {
    DemoRun.Place place = new DemoRun.Place(folder, CardKeys.create(new Random(1)), 1);
    List<String> screen = new ArrayList<>();
    DemoRun run =
        new DemoRun(
            synchronised(), place, () -> Instant.ofEpochSecond(0, memory.newestNs()), screen::add);
    run.open();
    run.write(presentments, new Random(presentments));
    run.clear();
    run.settle();
    assertThat(String.join("\n", screen))
        .containsSubsequence("window 3 HELD", "pays in the rest", "window 3 SETTLED");
  }

  @Test
  void aRunSettlesTheWindowThatALivingDayLeftHeld(@TempDir Path folder) throws IOException {
    DemoRun.Place place = new DemoRun.Place(folder, CardKeys.create(new Random(1)), 1);
    InstantSource clock = () -> Instant.ofEpochSecond(0, memory.newestNs());
    new DemoRun(ledger, place, clock, line -> {}).open();
    new LivingDay(ledger, place, clock, new Random(1)).begin();
    memory.pass(Duration.ofMinutes(1));

    List<String> screen = new ArrayList<>();
    DemoRun run = new DemoRun(synchronised(), place, clock, screen::add);
    run.open();
    run.write(16, new Random(2));
    run.clear();
    run.settle();

    assertThat(String.join("\n", screen))
        .containsSubsequence("window 1 SETTLED", "window 4 HELD", "window 4 SETTLED");
  }

  @Test
  void eachRunAddsADayWhoseWindowsSettle(@TempDir Path folder) throws IOException {
    DemoRun.Place place = new DemoRun.Place(folder, CardKeys.create(new Random(1)), 1);
    for (int last : List.of(3, 6)) {
      memory.pass(Duration.ofMinutes(1));
      List<String> screen = new ArrayList<>();
      DemoRun run =
          new DemoRun(
              synchronised(),
              place,
              () -> Instant.ofEpochSecond(0, memory.newestNs()),
              screen::add);
      run.open();
      run.write(800, new Random(last));
      run.clear();
      run.dispute(20);
      run.settle();
      assertThat(String.join("\n", screen))
          .containsSubsequence(
              "chargeback: 20 accepted",
              "arbitration: 1 accepted",
              "is decided for",
              "window " + (last - 1) + " SETTLED",
              "window " + last + " HELD",
              "pays in the rest",
              "window " + last + " SETTLED",
              "as out-" + last + "-",
              "everything matches");
    }
  }
}
