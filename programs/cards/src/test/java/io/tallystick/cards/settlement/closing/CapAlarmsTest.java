package io.tallystick.cards.settlement.closing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Usage approaches a cap of 1,000.00, falls, and approaches it again. */
class CapAlarmsTest {
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final Ids ids = new Ids();
  private int transfers;

  @Test
  void eachShareIsToldOnceUntilThePositionRecovers() {
    Clearer.load(ledger);
    Tables tables = TableSamples.tables(Map.of(TableName.CAPS, "B,EUR,100000\n"));
    CapAlarms alarms = new CapAlarms(ledger);
    assertThat(alarms.risen(tables)).isEmpty();
    move("pos:B:EUR", "pos:A:EUR", 81_000);
    assertThat(alarms.risen(tables))
        .singleElement()
        .hasToString("alarm: B has reached 80 % of its limit: 810.00 of 1,000.00 EUR");
    assertThat(alarms.risen(tables)).isEmpty();
    move("pos:A:EUR", "pos:B:EUR", 31_000);
    assertThat(alarms.risen(tables)).isEmpty();
    move("pos:B:EUR", "pos:A:EUR", 50_000);
    assertThat(alarms.risen(tables)).extracting(CapAlarms.Alarm::percent).containsExactly(95);
  }

  private void move(String debit, String credit, long amount) {
    transfers++;
    ledger
        .submit(
            List.of(
                Posting.of(
                    ids.of("test/" + transfers),
                    Code.CORRECTION,
                    new Movement(debit, credit, amount, "EUR"))))
        .join();
  }
}
