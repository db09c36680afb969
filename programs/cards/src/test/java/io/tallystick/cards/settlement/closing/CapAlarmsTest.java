package io.tallystick.cards.settlement.closing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.event.route.CreditAccounts;
import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Phase;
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

  @Test
  void holdsAndCreditsRaiseTheExposureAndFundsLowerIt() {
    Clearer.load(ledger);
    Clearer.load(ledger, Map.of(TableName.BINS, "411111,411111,B,,AT,yes"));
    Tables tables = TableSamples.tables(Map.of(TableName.CAPS, "B,EUR,100000\n"));
    CapAlarms alarms = new CapAlarms(ledger);

    move("ext:B:EUR", "set:B:EUR", 60_000);
    move("pos:B:EUR", "pos:A:EUR", 90_000);
    assertThat(alarms.risen(tables)).isEmpty();

    submit(RouteAccounts.reservation("B", "EUR", 20_000), Phase.holding(60));
    assertThat(alarms.risen(tables)).extracting(CapAlarms.Alarm::percent).containsExactly(50);

    submit(CreditAccounts.reservation("B", "EUR", 30_000), Phase.holding(60));
    assertThat(alarms.risen(tables)).extracting(CapAlarms.Alarm::percent).containsExactly(80);
  }

  private void move(String debit, String credit, long amount) {
    submit(new Movement(debit, credit, amount, "EUR"), Phase.SINGLE);
  }

  private void submit(Movement movement, Phase phase) {
    Posting row = Posting.of(ids.of("test/" + ++transfers), Code.CORRECTION, movement).with(phase);
    assertThat(ledger.submit(List.of(row)).join().get(0).isCreated()).isTrue();
  }
}
