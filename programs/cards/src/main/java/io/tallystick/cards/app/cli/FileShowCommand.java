package io.tallystick.cards.app.cli;

import io.tallystick.base.ErrorKind;
import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.currency.Money;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code file show}. */
@Command(
    description = "Show a file's transfers, summed by kind and currency. Reads each one.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/1"})
final class FileShowCommand extends LedgerCommand {
  private static final List<Integer> CODES =
      Stream.concat(
              Stream.of(Kind.values()).map(Kind::code),
              Stream.of(
                  Code.INTERCHANGE,
                  Code.SCHEME_FEE,
                  Code.CHARGEBACK,
                  Code.REPRESENTMENT,
                  Code.PRE_ARBITRATION,
                  Code.ARBITRATION,
                  Code.ACCEPTANCE,
                  Code.DISPUTE_INTERCHANGE,
                  Code.DISPUTE_FEE))
          .toList();

  @Parameters(paramLabel = "MEMBER/SEQUENCE", description = "As file list names it, such as A/1.")
  String name;

  /** Transfers of one kind in one currency. */
  private record Sum(String kind, String currency, LongSummaryStatistics amounts) {}

  private record Answer(String file, Listing<Sum> moved) {}

  @Override
  protected int run(Ledger ledger) {
    FileName file = FileName.of(name).orElseThrow(() -> usage(FileName.malformed(name)));
    Id id = new Ids().file(file.member(), file.sequence());
    Settled taken =
        ledger
            .find(id)
            .orElseThrow(
                () ->
                    ProgramError.FILE_NOT_FOUND
                        .as(ErrorKind.NOT_FOUND)
                        .error("no file " + file + " was accepted: see cards file list"));
    List<Sum> sums = new ArrayList<>();
    for (int code : CODES) {
      Map<String, LongSummaryStatistics> byCurrency = new TreeMap<>();
      ledger.forEach(
          Query.of(code).with(id).between(taken.timestampNs(), Long.MAX_VALUE),
          row ->
              byCurrency
                  .computeIfAbsent(row.movement().ledger(), any -> new LongSummaryStatistics())
                  .accept(row.movement().amount()));
      String kind = Code.name(code).toLowerCase(Locale.ROOT);
      byCurrency.forEach((currency, amounts) -> sums.add(new Sum(kind, currency, amounts)));
    }
    Listing<Sum> moved =
        Listing.of(sums, (sum, amount) -> Money.format(amount, sum.currency))
            .column("kind", Sum::kind)
            .column("currency", Sum::currency)
            .column("transfers", sum -> sum.amounts.getCount())
            .amount("amount", sum -> sum.amounts.getSum());
    String heading = FileAccepted.of(taken).note();
    printJson(new Answer(heading, moved));
    print(heading);
    print(moved.table());
    return DONE;
  }
}
