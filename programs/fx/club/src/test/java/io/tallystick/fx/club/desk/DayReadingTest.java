package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.report.DayFigures;
import io.tallystick.fx.club.report.DayReading;
import io.tallystick.fx.trades.load.DeskRules;
import java.util.List;
import org.junit.jupiter.api.Test;

class DayReadingTest extends DeskCase {
  private static final String[] LIMITS = {"A: all 0", "B: all 0"};

  /** Each part is worth a fraction of a cent. */
  @Test
  void duesPaidInPartsArePaidInFull() {
    open(LIMITS);
    capture("A/1 sells EUR 1000 to B for USD 1100");
    settleDay();
    for (int part : List.of(331, 332, 337)) {
      payIn("A", "EUR", part);
    }
    payIn("B", "USD", 1_100);
    assertThat(desk.settle().settled()).hasSize(1);
    DeskRules rules = Samples.rules(LIMITS);
    PositionReader balances = new PositionReader(ledger, rules.tables(), rules.scales(), () -> now);
    DayFigures figures = new DayReading(ledger, desk, rules, balances, Samples.VALUE_DATE).read();
    assertThat(figures.funding().get(figures.funding().size() - 1).paidInPercent())
        .isEqualTo(100.0);
  }
}
