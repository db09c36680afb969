package io.tallystick.cards.app.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tallystick.base.TerminalText;
import io.tallystick.cards.app.mailbox.ClearedFile;
import io.tallystick.cards.app.mailbox.Exchange;
import io.tallystick.cards.app.mailbox.LostMessages;
import io.tallystick.cards.clearing.booking.FileClearing;
import io.tallystick.cards.clearing.booking.FileIntake;
import io.tallystick.cards.scheme.file.CurrencyTotal;
import io.tallystick.cards.scheme.file.FileSummary;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.approval.ShownRows;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code file}. */
final class FileCommands {
  /** Concurrent requests: enough to keep the ledger busy while the next ones are prepared. */
  static final int BODIES_IN_FLIGHT = 4;

  private FileCommands() {}

  @Command(
      description = {
        "Clear a file at once. The exit code is 1 if a record was rejected.",
        "Clearing the same file again has the same result, also after a failure."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} a-1.tcf"})
  static final class Submit extends LedgerCommand {
    @Parameters(paramLabel = "FILE", description = "A clearing file (TCF1).")
    Path file;

    @Option(
        names = "--out",
        paramLabel = "DIR",
        defaultValue = "data/cards/out",
        description = "Folder for members' results (default: ${DEFAULT-VALUE}).")
    Path out;

    @Option(
        names = "--keep-file",
        description = "Keep the file. Otherwise it is deleted, since it contains card numbers.")
    boolean keep;

    @Mixin final CardKeyOptions cardKeys = new CardKeyOptions();
    @Mixin final RequestOptions waiting = new RequestOptions();

    @Override
    protected int run(Ledger ledger) throws IOException {
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        throw usage(file + " is not a file; cards serve watches folders");
      }
      CardKeys keys = cardKeys.keys(context, ledger);
      FileClearing clearing = new FileClearing(ledger, keys, BODIES_IN_FLIGHT);
      Predicate<FileSummary> admission =
          summary -> {
            boolean isAdmitted =
                new ImportApprovals(ledger).admits(Subject.CLEARING_FILE, () -> shown(summary));
            if (isAdmitted) {
              cardKeys.check(ledger, keys).record();
            }
            return isAdmitted;
          };
      Optional<ClearedFile> result =
          new Exchange(file.toAbsolutePath().getParent(), out, clearing, context.clock())
              .clearIf(file, admission);
      if (result.isEmpty()) {
        return fileWaits();
      }
      ClearedFile cleared = result.get();
      new LostMessages(ledger, out).run();
      // On a drill, it may be a file that the live server has yet to clear.
      if (!keep && !ledger.identity().isDrill()) {
        Files.delete(file);
      }
      printJson(Summary.of(cleared));
      text(cleared).lines().forEach(this::print);
      print("result in " + out.resolve(cleared.member()));
      return cleared.rejected() > 0 ? REFUSED : DONE;
    }
  }

  /** Totals only, since records contain card numbers. */
  private static ShownRows shown(FileSummary file) {
    ShownRows rows = new ShownRows().name(file.header().member() + '/' + file.header().sequence());
    rows.add(
        "Clearing file %s/%s, with the SHA-256 %s in its trailer. Records: %s, of which steps of disputes: %s."
            .formatted(
                file.header().member(),
                file.header().sequence(),
                file.digest(),
                file.records(),
                file.disputes()));
    for (CurrencyTotal total : file.currencies()) {
      rows.name(
          "debits of "
              + amount(total.debits(), total.currency())
              + ", credits of "
              + amount(total.credits(), total.currency()));
      rows.add(
          "Debits of %s, credits of %s."
              .formatted(
                  amount(total.debits(), total.currency()),
                  amount(total.credits(), total.currency())));
    }
    return rows;
  }

  private static String amount(long minorUnits, String currency) {
    try {
      return Money.named(minorUnits, currency);
    } catch (IllegalArgumentException unknownCurrency) {
      // It rejects only its own records, not the file.
      return minorUnits + " minor units of " + currency;
    }
  }

  /** A cleared file, for {@code --json} and the log. */
  record Summary(
      String member,
      long sequence,
      long accepted,
      long rejected,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String refused,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean repeated,
      Map<String, Long> rejects) {
    static Summary of(ClearedFile file) {
      return new Summary(
          file.member(),
          file.sequence(),
          file.accepted(),
          file.rejected(),
          file.refused(),
          file.repeated(),
          file.rejects());
    }
  }

  static String text(ClearedFile cleared) {
    // The folder of a refused file may have any name.
    String member = TerminalText.of(cleared.member());
    String file =
        cleared.sequence() == 0
            ? "a file of " + member + ": "
            : "file " + member + '/' + cleared.sequence() + ": ";
    if (!cleared.refused().isEmpty()) {
      return file + "refused, " + cleared.refused();
    }
    StringBuilder text = new StringBuilder(file);
    text.append(cleared.repeated() ? "sent again, nothing counts twice: " : "");
    text.append(cleared.accepted()).append(" accepted, ");
    text.append(cleared.rejected()).append(" rejected");
    cleared
        .rejects()
        .forEach((code, count) -> text.append("\n  ").append(count).append(' ').append(code));
    return text.toString();
  }

  @Command(
      description = {
        "Release a member's next file where this one is unfinished and lost.",
        "Records already cleared stay, without scheme fees. If the file turns up, submit it as"
            + " usual."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/2"})
  static final class Abandon extends LedgerCommand {
    @Parameters(paramLabel = "MEMBER/SEQUENCE", description = "As file list names it, such as A/1.")
    String name;

    private record Answer(String file, boolean abandoned) {}

    @Override
    protected int run(Ledger ledger) {
      FileName file = FileName.of(name).orElseThrow(() -> usage(FileName.malformed(name)));
      boolean abandoned =
          new FileIntake(ledger, new Catalogue(ledger))
              .abandon(file.member(), file.sequence(), who());
      printJson(new Answer(file.toString(), abandoned));
      print("file " + file + (abandoned ? ": abandoned" : ": no later file waits for it"));
      return DONE;
    }
  }
}
