package io.tallystick.program.cli;

import static io.tallystick.options.grammar.Grammar.Task.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.options.grammar.Grammar;
import io.tallystick.program.file.OrderNotWritten;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import io.tallystick.tables.DiskFailure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;

/** The exit code of a command whose files or output fail, by what it has booked. */
class FailureAfterBookingTest {
  private static final Posting PAYMENT =
      Posting.of(new Id(1, 1), Codes.CARD_PAY_IN, new Movement("ext:A:EUR", "ext:B:EUR", 5, "EUR"));

  enum Booking {
    NOTHING,
    REFUSED,
    CREATED,
    REPEATED,
    WAITING
  }

  enum Fault {
    NONE,
    FILE,
    CONCURRENT_FILE,
    TABLE_FILE,
    ORDER_FILE,
    OUTPUT,
    OUTAGE
  }

  @ParameterizedTest(name = "{0}, then {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CREATED  | NONE            |  0 |
          NOTHING  | FILE            |  2 | fx: disk full
          REFUSED  | FILE            |  2 | fx: disk full
          CREATED  | FILE            | 10 | fx: booked_unfinished: .*disk full.*same command again.*
          REPEATED | FILE            | 10 | fx: booked_unfinished: .*
          WAITING  | FILE            | 10 | fx: booked_unfinished: .*
          CREATED  | CONCURRENT_FILE | 10 | fx: booked_unfinished: .*disk full.*
          NOTHING  | TABLE_FILE      |  3 | fx: file_not_written: .*
          CREATED  | TABLE_FILE      | 10 | fx: file_not_written: transfers are booked.*
          NOTHING  | ORDER_FILE      | 10 | fx: booked_unfinished: .*new reference would pay twice.
          NOTHING  | OUTPUT          |  3 | fx: answer_not_written: .*
          REPEATED | OUTPUT          |  3 | fx: answer_not_written: .*
          CREATED  | OUTPUT          | 10 | fx: booked_output_lost: .*
          WAITING  | OUTPUT          | 10 | fx: booked_output_lost: .*
          CREATED  | OUTAGE          |  3 | fx: outcome_unknown: no answer. It may have been booked.*nothing twice.
          """)
  void aFailureAfterABookingHasItsOwnExitCode(
      Booking booking, Fault fault, int exitCode, String message) {
    InMemoryLedger ledger = InMemoryLedger.unsigned(transfer -> true);
    if (booking != Booking.REFUSED) {
      ledger.open(
          List.of(
              SharedAccounts.outside("A", "EUR"),
              SharedAccounts.outside("B", "EUR"),
              SharedAccounts.control()));
      ledger.open(SharedAccounts.anchors());
    }
    if (booking == Booking.REPEATED) {
      ledger.submit(List.of(PAYMENT)).join();
    }
    StringWriter text = new StringWriter();
    PrintWriter err = new PrintWriter(text, true);
    PrintWriter out = new PrintWriter(new StringWriter());
    ProgramContext context =
        new ProgramContext(out, err, any -> ledger, () -> Instant.EPOCH, Map.of());
    CommandRunner line =
        new CommandRunner(
            new Grammar(
                "fx",
                "",
                List.of(task("", context.verb("pay", () -> new Paying(booking, fault)))),
                List.of()),
            new ProgramFailures("fx"),
            context.invocation());

    assertThat(line.execute("pay")).isEqualTo(exitCode);
    assertThat(text.toString().strip()).matches(message == null ? "" : message);
  }

  @Command(name = "pay")
  private static final class Paying extends LedgerCommand {
    private final Booking booking;
    private final Fault fault;

    private Paying(Booking booking, Fault fault) {
      this.booking = booking;
      this.fault = fault;
    }

    @Override
    protected int run(Ledger ledger) throws IOException {
      if (booking == Booking.WAITING) {
        ledger
            .submit(List.of(Posting.of(new Id(1, 2), 1, Ops.approval(SharedAccounts.ANCHORED))))
            .join();
      } else if (booking != Booking.NOTHING) {
        ledger.submit(List.of(PAYMENT)).join();
      }
      IOException full = new IOException("disk full");
      switch (fault) {
        case NONE -> {}
        case FILE -> throw full;
        case CONCURRENT_FILE -> throw new CompletionException(new UncheckedIOException(full));
        case TABLE_FILE -> throw DiskFailure.notWritten(Path.of("table.csv"), full);
        case ORDER_FILE -> throw new OrderNotWritten(full);
        case OUTPUT -> context.out().close();
        case OUTAGE ->
            throw TallystickException.of(
                ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown", "no answer", full);
      }
      print("done");
      return DONE;
    }
  }
}
