package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.fx.app.demo.BilateralDemo;
import io.tallystick.fx.app.demo.BilateralMarket;
import io.tallystick.fx.app.demo.DemoClock;
import io.tallystick.fx.app.demo.DemoDesk;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.policy.Policy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The demonstration of a bank's own desk, which checks its own result. */
class BilateralDemoTest {
  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final List<String> lines = new ArrayList<>();

  private Instant now() {
    return Instant.ofEpochSecond(0, ledger.newestNs());
  }

  private BilateralDemo demo() throws IOException {
    DeskFolder place = new DeskFolder(folder.resolve("fx"));
    BilateralMarket.writeTables(folder.resolve("tables"));
    DeskFolder.Loaded loaded = place.read(ledger, folder.resolve("tables"), TableFiles.PLAIN);
    for (int request = 0; request < 3; request++) {
      Desks.open(ledger, loaded.rules(), place.snapshot(), this::now).load(loaded.tables());
      ledger.approveAll();
    }
    ledger.setPolicy(Policy.OPEN);
    DeskRules rules = place.rules(ledger);
    DemoClock clock = new DemoClock(rules.matching().zone(), now());
    Desk desk = Desks.open(ledger, rules, place.snapshot(), clock);
    return new BilateralDemo(
        new DemoDesk(ledger, desk, rules, place.bank(), clock),
        folder.resolve("in"),
        place.messages(),
        lines::add);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-12-31T23:30:00Z", "2027-01-09T03:00:00Z", "2027-03-24T22:10:00Z"})
  void settlesADayAtAnyTimeAndLeavesTasksOnTheNext(Instant time) throws IOException {
    ledger.pass(Duration.between(now(), time));
    demo().run(BilateralDemo.TRADES_MIN, new Random(1));
    assertThat(String.join("\n", lines))
        .containsSubsequence(
            "confirmation_differs", "exposure_limit", "receipt_overdue", "no task is left");

    ledger.pass(Duration.ofSeconds(1));
    BilateralDemo next = demo();
    next.begin(new Random(1), this::now);
    next.step();
    assertThatThrownBy(() -> demo().run(BilateralDemo.TRADES_MIN, new Random(1)))
        .hasMessageContaining("has left tasks");
  }
}
