package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.RowResult;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Steps whose requester pauses or stops between two signatures, while the server goes on. */
class UnsignedStepsTest extends PayingDesk {
  private static final String REQUEST = "payment request USD " + DAY;
  private static final String DECLINED = "request_declined C/T1-1 USD";

  private static final Runnable DO_NOT_SIGN =
      () -> {
        throw ProgramError.ACTION_STOPPED.error("you did not sign the transfers");
      };

  /** Runs a command, and something else just before it would submit a row. Returns its output. */
  private String interrupted(String line, Predicate<Posting> isAwaited, Runnable meanwhile) {
    Ledger tab =
        new ForwardingLedger(ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            if (rows.stream().anyMatch(isAwaited)) {
              meanwhile.run();
            }
            return super.submit(rows);
          }
        };
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written, true);
    ProgramContext context = new ProgramContext(out, out, options -> tab, this::now, Map.of());
    FxCommandLine.inside(context, place())
        .run(tab, out, (line + " --folder " + place().folder).split(" "));
    return written.toString();
  }

  private void leaveUnsigned(String line) {
    assertThat(interrupted(line, Ops::isApproval, DO_NOT_SIGN)).contains("action_stopped");
  }

  private void serveAfter(Duration pause) {
    ledger.pass(pause);
    ok("fixing run");
  }

  private void declinedRun() throws IOException {
    confirmed("C", "T1", 1000);
    round();
    ledger.declineAll();
  }

  private void runsAt(String times) throws IOException {
    table(
        "currencies",
        "currency,cut_off,zone,instalments,runs_at",
        "EUR,16:00,UTC,,\nUSD,16:00,UTC,," + times);
    importTables();
  }

  @Test
  void theServerLeavesTheRequestToThePersonWhoBeganIt() throws IOException {
    declinedRun();

    String output =
        interrupted(
            REQUEST + " --again",
            Ops::isApproval,
            () -> {
              serveAfter(Duration.ofMinutes(9));
              assertThat(ledger.waiting()).isEmpty();
            });

    assertThat(output).contains("waits for a second person");
    assertThat(pay()).containsExactly(FIRST);
  }

  @Test
  void declinedPayablesStayDeclinedBeforeAndAfterTheLapse() throws IOException {
    declinedRun();
    leaveUnsigned(REQUEST + " --again");

    for (Duration pause : List.of(Duration.ZERO, Duration.ofMinutes(10), Duration.ofHours(1))) {
      serveAfter(pause);
      assertThat(ledger.waiting()).isEmpty();
      assertThat(tasks()).containsExactly(DECLINED);
      assertThat(refused("fixing pay C/T1-1 USD")).contains("request_declined");
      assertThat(refused(REQUEST)).contains("request_declined");
    }
    request(REQUEST + " --again");
    assertThat(pay()).containsExactly(FIRST);
  }

  @Test
  void theScheduleTakesUnrequestedPayablesOnceTheRunHasLapsed() throws IOException {
    runsAt("08:00");
    confirmed("C", "T1", 1000);
    round();
    at(DAY, "08:01");
    leaveUnsigned(REQUEST);

    serveAfter(Duration.ofMinutes(9));
    assertThat(ledger.waiting()).isEmpty();
    assertThat(ok("bank order list --json")).doesNotContain("T1-1-C");

    serveAfter(Duration.ofMinutes(2));
    assertThat(requests()).contains("USD/2027-01-13/2").doesNotContain("before", "earlier");
    assertThat(pay()).containsExactly(FIRST);
  }

  @Test
  void aSignatureAfterTheLapseRequestsNothing() throws IOException {
    declinedRun();

    String output =
        interrupted(
            REQUEST + " --again", Ops::isApproval, () -> serveAfter(Duration.ofMinutes(11)));

    assertThat(output).contains("run_lapsed");
    assertThat(ledger.waiting()).isEmpty();
    assertThat(tasks()).containsExactly(DECLINED);
  }

  @Test
  void anotherPersonsRunReplacesAnUnsignedOneAtOnce() throws IOException {
    declinedRun();

    String output =
        interrupted(REQUEST + " --again", Ops::isApproval, () -> request(REQUEST + " --again"));

    assertThat(output).contains("run_lapsed");
    assertThat(ledger.waiting()).hasSize(1);
    assertThat(pay()).containsExactly(FIRST);
  }

  @Test
  void aSignedRunCountsAlthoughItsCommandEndedBeforeItsRecords() throws IOException {
    runsAt("08:00");
    confirmed("C", "T1", 1000);
    round();
    interrupted(REQUEST, row -> row.code() == Codes.BANK_ORDER_REQUEST, DO_NOT_SIGN);
    assertThat(tasks()).containsExactly("awaiting_approval C/T1-1 USD");
    ledger.declineAll();

    serveAfter(Duration.ofHours(3));

    assertThat(ledger.waiting()).isEmpty();
    assertThat(ok("bank order list --json")).contains("not_approved");
  }

  @Test
  void theServerDoesNotRequestAFurtherAttemptThatOnePersonHasBegun() throws IOException {
    declinedRun();
    ok("bank order withdraw T1-1-C");
    leaveUnsigned("fixing pay C/T1-1 USD");

    serveAfter(Duration.ofHours(1));

    assertThat(ledger.waiting()).isEmpty();
    assertThat(tasks()).containsExactly(DECLINED);
    request("fixing pay C/T1-1 USD");
    assertThat(pay()).hasSize(1);
  }

  @Test
  void aRequestForSeveralItemsIsTitledByTheirCountAndTotal() throws IOException {
    limits("100");
    twoTrades();
    round();
    ledger.approveAll();

    request("fixing release C/T1-1 C/T2-1");

    assertThat(requests())
        .contains(
            "Summary: Release 2 payables, total USD 1,750.00.\\nLets us pay C/T1-1, C/T2-1 before");
  }
}
