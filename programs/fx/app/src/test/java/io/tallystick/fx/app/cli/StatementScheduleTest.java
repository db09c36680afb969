package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.nostro.desk.OverdueAlarms;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.console.ShownPage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StatementScheduleTest extends OwnDesk {
  /** By how much the clock is ahead of the ledger's newest transfer. */
  private Duration idle = Duration.ZERO;

  @Override
  Instant now() {
    return super.now().plus(idle);
  }

  private void habitsOfDollars(String cells) throws IOException {
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,zone,from,opening_balance,credit_line,shared,statements,statement_due",
        "EUR-1,EUR,fx,NOSTDEFF,111111,AAAADEFF,UTC,2027-01-04,0,1000000,no,,\n"
            + "USD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,UTC,2027-01-04,0,1000000,no,"
            + cells);
  }

  @Test
  void emptyColumnsAreNotStored() throws IOException {
    habitsOfDollars(",");
    ledger.guardImports();
    assertThat(ok("table import " + folder.resolve("tables"))).doesNotContain("wait");
    assertThat(place().tables().resolve("nostros.csv")).content().doesNotContain("statement");
  }

  @Test
  void theApproverSeesNewHabits() throws IOException {
    habitsOfDollars("skips-numbers separate,8:00");
    ledger.guardImports();
    run("table import " + folder.resolve("tables"));
    assertThat(ledger.awaitingApproval())
        .anyMatch(
            row -> row.note().contains(",statements separate skips-numbers,statement due 08:00"));
  }

  @Test
  void newHabitsLeaveWaitingAndPlacedOrdersAlone() throws IOException {
    agreedNet();
    receive("B", "EUR", 1000, "");
    ok("fixing run");
    assertThat(orders()).isEmpty();
    for (String habits : new String[] {"separate,08:00", "cumulative,"}) {
      habitsOfDollars(habits);
      importTables();
      ok("fixing run");
      assertThat(orders()).hasSize(1);
      assertThat(ledger.waiting()).isEmpty();
    }
    entry("USD", "D", 1250, orders().get(0).name().instruction());
    ok("bank reconcile");
  }

  @ParameterizedTest
  @ValueSource(strings = {"statement", "holiday"})
  void anIdleLedgerRaisesTheAlarmUntilItsRemedy(String remedy) throws IOException {
    habitsOfDollars(",05:00");
    importTables();
    emptyStatement(1, "270113");
    ok("bank reconcile USD");

    idle = Duration.ofDays(2);

    assertThat(rows(json("bank item list"), "kind", "day", "alarm"))
        .containsExactly("overdue 2027-01-14 true");
    assertThat(refused("bank reconcile USD")).contains("was due on 2027-01-15 at 05:00 UTC");
    ok("bank reconcile USD 2027-01-13");
    assertThat(logOfTwoRounds()).containsOnlyOnce("statement_overdue");
    FxPages pages = new FxPages(ledger, () -> ledger, bank(), place(), this::now);
    assertThat(ShownPage.text(pages.all(DeskKind.OWN), "now"))
        .contains("A statement of USD-1 is overdue");

    if (remedy.equals("statement")) {
      emptyStatement(2, "270114");
    } else {
      table("holidays", "currency,date,open", "USD,2027-01-14,no");
      importTables();
    }
    assertThat(items()).isEmpty();
    assertThat(logOfTwoRounds()).isEmpty();
    ok("bank reconcile USD");
  }

  private void emptyStatement(int number, String day) throws IOException {
    ok(
        "bank import "
            + file(
                ":20:S%1$d\n:25:222222\n:28C:%1$d/1\n:60F:C%2$sUSD0,\n:62F:C%2$sUSD0,\n-\n"
                    .formatted(number, day)));
  }

  private DeskBank bank() {
    return new DeskBank(new DeskOfFolder(place(), this::now));
  }

  private String logOfTwoRounds() {
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written);
    ProgramContext context = new ProgramContext(out, out, options -> ledger, this::now, Map.of());
    OverdueAlarms alarms =
        new OverdueAlarms(ledger, bank(), this::now, new ServerLog(context, "fx", true));
    alarms.run();
    alarms.run();
    return written.toString();
  }
}
