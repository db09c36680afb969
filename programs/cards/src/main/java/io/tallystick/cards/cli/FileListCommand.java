package io.tallystick.cards.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cards.file.CurrencyTotal;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.presentment.FinishedFile;
import io.tallystick.cards.presentment.TakenFile;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.Money;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KeptTransfers;
import io.tallystick.tables.TextTable;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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

  FileListCommand(ProgramContext context) {
    super(context);
  }

  /** State of an accepted file. */
  private enum State {
    FINISHED,
    UNFINISHED,
    ABANDONED,
    /** Accepted by a release that did not mark finished files. */
    UNKNOWN;

    static State of(Settled taken, Settled mark) {
      if (mark != null) {
        return FinishedFile.of(mark).isPresent() ? FINISHED : ABANDONED;
      }
      return TakenFile.isMarkedWhenFinished(taken) ? UNFINISHED : UNKNOWN;
    }
  }

  @Override
  protected int run(Ledger ledger) {
    print(list(ledger, member == null ? "" : member.toUpperCase(Locale.ROOT) + '/'));
    return DONE;
  }

  /**
   * Accepted files, newest first.
   *
   * @param prefix of their names
   */
  static Listing list(Ledger ledger, String prefix) {
    Map<String, Settled> marks = new HashMap<>();
    List<Settled> records =
        new KeptTransfers(ledger, "all-files-1", Feed.ofCodes(Code.FILE_TAKEN, Code.FILE_FINISHED))
            .between(0, Long.MAX_VALUE);
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    TextTable table =
        new TextTable(
            "file", "taken", "state", "records", "accepted", "rejected", "debits", "credits");
    for (int at = records.size() - 1; at >= 0; at--) {
      Settled record = records.get(at);
      // file M/SEQUENCE records N sha256 DIGEST
      String[] words = record.note().split(" ");
      if (record.code() == Code.FILE_FINISHED) {
        marks.put(FinishedFile.name(record), record);
      } else if (words[1].startsWith(prefix)) {
        add(record, words, marks.get(words[1]), all.addObject(), table);
      }
    }
    return new Listing(all, table);
  }

  private static void add(
      Settled taken, String[] words, Settled mark, ObjectNode json, TextTable table) {
    String state = State.of(taken, mark).name().toLowerCase(Locale.ROOT);
    String time = taken.time().truncatedTo(ChronoUnit.SECONDS).toString();
    json.put("file", words[1])
        .put("taken", time)
        .put("records", Long.parseLong(words[3]))
        .put("sha256", words[5])
        .put("state", state);
    Optional<FinishedFile> finished = Optional.ofNullable(mark).flatMap(FinishedFile::of);
    finished.ifPresent(
        result -> {
          json.put("accepted", result.accepted()).put("rejected", result.rejected());
          ArrayNode cleared = json.putArray("cleared");
          for (CurrencyTotal total : result.cleared()) {
            cleared
                .addObject()
                .put("currency", total.currency())
                .put("records", total.count())
                .put("debits", Long.toString(total.debits()))
                .put("credits", Long.toString(total.credits()));
          }
        });
    table.row(
        words[1],
        time,
        state,
        words[3],
        finished.map(result -> Long.toString(result.accepted())).orElse(""),
        finished.map(result -> Long.toString(result.rejected())).orElse(""),
        finished.map(result -> amounts(result.cleared(), CurrencyTotal::debits)).orElse(""),
        finished.map(result -> amounts(result.cleared(), CurrencyTotal::credits)).orElse(""));
  }

  private static String amounts(List<CurrencyTotal> totals, ToLongFunction<CurrencyTotal> side) {
    return totals.stream()
        .filter(total -> side.applyAsLong(total) > 0)
        .map(
            total ->
                Money.format(side.applyAsLong(total), total.currency()) + ' ' + total.currency())
        .collect(Collectors.joining(" + "));
  }
}
