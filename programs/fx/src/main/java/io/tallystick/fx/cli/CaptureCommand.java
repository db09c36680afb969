package io.tallystick.fx.cli;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.file.CapturedFile;
import io.tallystick.fx.file.CapturedFile.Counts;
import io.tallystick.fx.file.CapturedFile.Row;
import io.tallystick.fx.file.FileCapture;
import io.tallystick.options.ReadingOption;
import io.tallystick.program.cli.ProgramContext;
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

  @Parameters(paramLabel = "FILE", description = "docs/reference/fx-files.md lists the columns.")
  Path file;

  @Mixin final ReadingOption form = new ReadingOption();

  CaptureCommand(ProgramContext context) {
    super(context);
  }

  @Override
  int run(Desk desk, DeskRules rules) throws IOException {
    try (CapturedFile captured =
        new FileCapture(desk, rules).capture(file, Optional.empty(), form.get())) {
      if (connection.isJson()) {
        printJson(captured);
      } else {
        tell(captured);
      }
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
    return "trades captured: "
        + counts.taken()
        + "; of these matched: "
        + counts.matched()
        + "; refused: "
        + counts.refused()
        + (counts.isRepeated() ? repetition(counts) : "");
  }

  /** Refused rows may be new, so such a file is not known to be a repeat. */
  private static String repetition(Counts counts) {
    return counts.refused() == 0
        ? "; a repeated file: all were captured before"
        : "; no trade was added";
  }

  /** The summary as JSON fields. */
  static void addCounts(Counts counts, ObjectNode answer) {
    answer
        .put("captured", counts.taken())
        .put("matched", counts.matched())
        .put("refused", counts.refused())
        .put("repeated", counts.isRepeated());
  }

  /** Refusals of cells already name their line. */
  private static String message(Row row) {
    return row.trade().isEmpty()
        ? row.message()
        : "line " + row.number() + ", " + row.trade() + ": " + row.message();
  }

  /** Streams the rows: a file may have millions. */
  private void printJson(CapturedFile captured) throws IOException {
    ObjectNode counts = JsonNodeFactory.instance.objectNode();
    addCounts(captured.counts(), counts);
    try (JsonGenerator out =
        JSON.createGenerator(context.out()).disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)) {
      out.useDefaultPrettyPrinter();
      out.writeStartObject();
      for (var count : counts.properties()) {
        out.writeFieldName(count.getKey());
        out.writeTree(count.getValue());
      }
      out.writeArrayFieldStart("rows");
      captured.forEach(row -> out.writeTree(json(row)));
      out.writeEndArray();
      out.writeEndObject();
    }
    print("");
  }

  private static ObjectNode json(Row row) {
    ObjectNode one = JsonNodeFactory.instance.objectNode().put("line", row.number());
    if (!row.trade().isEmpty()) {
      one.put("trade", row.trade());
    }
    if (row.isTaken()) {
      one.put("state", row.state().name());
      if (!row.match().isEmpty()) {
        one.put("match", row.match());
      }
      if (!row.message().isEmpty()) {
        one.put("message", row.message());
      }
    } else {
      one.put("code", row.code()).put("message", row.message());
    }
    return one;
  }
}
