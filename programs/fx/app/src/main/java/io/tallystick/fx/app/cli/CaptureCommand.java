package io.tallystick.fx.app.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.fx.formats.file.CapturedFile;
import io.tallystick.fx.formats.file.CapturedFile.Counts;
import io.tallystick.fx.formats.file.CapturedFile.Row;
import io.tallystick.fx.formats.file.FileCapture;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.options.ReadingOption;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.event.ImportRequested.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code trade import}. */
@Command(
    description = {
      "Capture, amend or cancel trades from CSV, a spreadsheet (.xlsx), JSON or MT300. Exit code 1 if"
          + " a trade is refused.",
      "Capturing the same file again changes nothing and returns the same result."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} trades.csv"})
final class CaptureCommand extends DeskCommand {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int CHANGES_SHOWN = 20;

  @Parameters(paramLabel = "FILE", description = "docs/fx/files.md lists the columns.")
  Path file;

  @Mixin final ReadingOption form = new ReadingOption();
  @Mixin final RequestOptions waiting = new RequestOptions();

  @Override
  int run(Desk desk, DeskRules rules) throws IOException {
    FileCapture files = kind().files(desk);
    Optional<CapturedFile> result =
        new ImportApprovals(ledger())
            .importFile(
                Subject.TRADES,
                file,
                path -> files.show(path, form.get()),
                path -> files.capture(path, Optional.empty(), form.get()));
    if (result.isEmpty()) {
      return fileWaits();
    }
    try (CapturedFile captured = result.get()) {
      if (isJson()) {
        stream(captured);
      } else {
        tell(captured);
      }
      kind().afterCapture(desk);
      return captured.counts().refused() == 0 ? DONE : REFUSED;
    }
  }

  private void tell(CapturedFile captured) throws IOException {
    print(text(captured.counts()));
    long[] changed = new long[1];
    captured.forEach(
        row -> {
          if (row.isTaken() && !row.message().isEmpty() && changed[0]++ < CHANGES_SHOWN) {
            print("  " + message(row));
          }
        });
    if (changed[0] > CHANGES_SHOWN) {
      print("  --json shows all " + changed[0] + " changes");
    }
    captured.firstRefused().forEach(row -> print("  " + row.code() + ": " + message(row)));
    if (captured.counts().refused() > captured.firstRefused().size()) {
      print("  --json shows all refusals");
    }
  }

  /** Summary of a file in one line. */
  static String text(Counts counts) {
    String repetition = counts.isRepeated() ? repetition(counts) : "";
    return "trades captured: %s; of these matched: %s; refused: %s%s"
        .formatted(counts.taken(), counts.matched(), counts.refused(), repetition);
  }

  /** Refused rows may be new, so such a file is not known to be a repeat. */
  private static String repetition(Counts counts) {
    return counts.refused() == 0
        ? "; a repeated file: all were captured before"
        : "; no trade was added";
  }

  /** A file's counts, for {@code --json} and the log. */
  record Summary(long captured, long matched, long refused, boolean repeated) {
    static Summary of(Counts counts) {
      return new Summary(counts.taken(), counts.matched(), counts.refused(), counts.isRepeated());
    }
  }

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  private record Line(
      long line, String trade, String state, String match, String code, String message) {
    static Line of(Row row) {
      String state = row.state().map(Enum::name).orElse("");
      return new Line(row.number(), row.trade(), state, row.match(), row.code(), row.message());
    }
  }

  /** Refusals of cells already name their line. */
  private static String message(Row row) {
    return row.trade().isEmpty()
        ? row.message()
        : "line " + row.number() + ", " + row.trade() + ": " + row.message();
  }

  /** Streams the rows: a file may have millions. */
  private void stream(CapturedFile captured) throws IOException {
    try (JsonGenerator out =
        JSON.createGenerator(context.out()).disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)) {
      out.useDefaultPrettyPrinter();
      out.writeStartObject();
      for (var count : ProgramJson.tree(Summary.of(captured.counts())).properties()) {
        out.writeFieldName(count.getKey());
        out.writeTree(count.getValue());
      }
      out.writeArrayFieldStart("rows");
      captured.forEach(row -> out.writeObject(Line.of(row)));
      out.writeEndArray();
      out.writeEndObject();
    }
    context.out().println();
  }
}
