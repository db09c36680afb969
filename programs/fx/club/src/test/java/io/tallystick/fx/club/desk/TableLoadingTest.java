package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.tables.LimitChange;
import io.tallystick.fx.trades.tables.LimitResult;
import io.tallystick.fx.trades.tables.NewTables;
import io.tallystick.fx.trades.tables.SharedTables;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tables, and limits on short positions, whose changes require two people. */
class TableLoadingTest extends DeskCase {
  private ClubDesk deskOf(String... limits) {
    return Clubs.open(ledger, Samples.rules(limits), folder.resolve("desk"), () -> now);
  }

  @Test
  void aLimitIsInForceOnceASecondPersonHasApprovedIt() {
    ClubDesk first = deskOf("A: EUR 1000, all 9000");
    LimitChange change = new LimitChange("A", "EUR", 0, 1_000);
    LimitResult asked = first.setLimits();
    assertThat(asked.waiting()).containsExactly(change);
    assertThat(first.setLimits()).as("asked again, the same order waits").isEqualTo(asked);
    assertThat(line("A", "EUR")).isZero();
    ledger.approveAll();
    assertThat(ledger.find(asked.approval().orElseThrow()).orElseThrow().note())
        .isEqualTo("A EUR 0.00 > 10.00");
    assertThat(first.setLimits().changed()).containsExactly(change);
    assertThat(line("A", "EUR")).isEqualTo(1_000);
  }

  @Test
  void theSameChangeLaterNeedsAnotherApproval() {
    for (long limit : new long[] {1_000, 500, 1_000, 500}) {
      ClubDesk desk = deskOf("A: EUR %d, all 9000".formatted(limit));
      assertThat(desk.setLimits().waiting()).hasSize(1);
      ledger.approveAll();
      assertThat(desk.setLimits().changed()).hasSize(1);
      assertThat(line("A", "EUR")).isEqualTo(limit);
    }
  }

  @Test
  void aLimitInUseStays() {
    open("A: EUR 1000, all 9000", "B: all 0");
    payIn("A", "USD", 500);
    payIn("B", "USD", 1_100);
    capture("A/1 sells EUR 1000 to B for USD 1100");
    settleDay();
    assertThat(desk.settle().settled()).hasSize(1);
    assertThatThrownBy(() -> deskOf("A: EUR 999, all 9000", "B: all 0").setLimits())
        .hasMessageContaining("has to pay in first")
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("limit_in_use"));
  }

  @Test
  void nothingSettlesByTablesThatAreNoLongerInForce() {
    open("A: all 0", "B: all 0");
    payIn("A", "USD", 1_100);
    payIn("B", "EUR", 1_000);
    capture("A/1 buys EUR 1000 from B for USD 1100");
    settleDay();

    Map<String, String> texts = Map.of("rates", "a table\nof \\two lines and more".repeat(99));
    TableVersions versions = TableVersions.of(texts);
    DeskRules rules = Samples.rules("A: all 0", "B: all 0").with(versions);
    ClubDesk other = Clubs.open(ledger, rules, folder.resolve("other"), () -> now);
    assertThat(other.isUpToDate()).isFalse();
    other.load(new NewTables(texts, TableVersions.NONE, Optional.empty()));
    assertThat(other.isUpToDate()).isTrue();
    SharedTables shared = new SharedTables(ledger);
    assertThat(shared.inForce()).isEqualTo(versions);
    assertThat(shared.text(versions.byTable().get("rates"))).isEqualTo(texts.get("rates"));

    assertThatThrownBy(() -> desk.settle()).hasMessageContaining("new tables came into force");
    assertThat(desk.isUpToDate()).isFalse();
    assertThat(other.settle().settled()).hasSize(1);
    assertThat(other.save()).isTrue();
    assertThat(Clubs.open(ledger, rules, folder.resolve("other"), () -> now).isUpToDate())
        .as("after a restart")
        .isTrue();
  }

  private long line(String bank, String currency) {
    return -ledger.net(Accounts.line(bank, currency));
  }
}
