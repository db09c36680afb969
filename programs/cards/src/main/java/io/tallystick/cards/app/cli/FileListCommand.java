package io.tallystick.cards.app.cli;

import io.tallystick.cards.app.console.AcceptedFile;
import io.tallystick.cards.scheme.event.clearing.FileFinished;
import io.tallystick.cards.scheme.file.CurrencyTotal;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KeptTransfers;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code file list}. */
@Command(
    description = {
      "List accepted files, newest first, with the amounts cleared.",
      "Debits are sales and cash, credits are refunds; a reversal counts on the other side."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --member A"})
final class FileListCommand extends LedgerCommand {
  @Option(names = "--member", paramLabel = "M", description = "Only this member's.")
  String member;

  @Override
  protected int run(Ledger ledger) {
    Feed feed = Feed.ofCodes(Code.FILE_TAKEN, Code.FILE_FINISHED);
    List<Settled> records =
        new KeptTransfers(ledger, "all-files-1", feed).between(0, Long.MAX_VALUE);
    List<AcceptedFile> files = new ArrayList<>(AcceptedFile.byName(records).values());
    files.removeIf(file -> member != null && !file.member().equalsIgnoreCase(member));
    Collections.reverse(files);
    print(
        Listing.of(files)
            .column("file", AcceptedFile::name)
            .column("taken", file -> file.taken().time().truncatedTo(ChronoUnit.SECONDS))
            .text("state", file -> ProgramJson.code(file.state()))
            .column("records", AcceptedFile::records)
            .field("sha256", AcceptedFile::sha256)
            .field("state", file -> ProgramJson.code(file.state()))
            .column("accepted", file -> file.result().map(FileFinished::accepted))
            .column("rejected", file -> file.result().map(FileFinished::rejected))
            .field("cleared", file -> file.result().map(FileListCommand::totals))
            .text("debits", file -> amounts(file, CurrencyTotal::debits))
            .text("credits", file -> amounts(file, CurrencyTotal::credits)));
    return DONE;
  }

  private static Listing<CurrencyTotal> totals(FileFinished result) {
    return Listing.of(result.cleared())
        .field("currency", CurrencyTotal::currency)
        .field("records", CurrencyTotal::count)
        .amountField("debits", CurrencyTotal::debits)
        .amountField("credits", CurrencyTotal::credits);
  }

  private static String amounts(AcceptedFile file, ToLongFunction<CurrencyTotal> side) {
    return file.cleared().stream()
        .filter(total -> side.applyAsLong(total) > 0)
        .map(total -> Money.named(side.applyAsLong(total), total.currency()))
        .collect(Collectors.joining(" + "));
  }
}
