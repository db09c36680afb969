package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TerminalText;
import io.tallystick.options.JsonText;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Times;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Shows the plan of {@code recover}. */
public final class RecoveryView {
  private RecoveryView() {}

  /**
   * @param confirmation the option that carries the plan out
   */
  public static void print(RecoveryReport report, String confirmation, PrintWriter out) {
    TextTable table = TextTable.titled("source", "state", "epoch", "height", "time", "place");
    for (RecoveryReport.Examined source : report.sources()) {
      boolean hasBatches = source.timeNs().isPresent();
      table.row(
          TerminalText.of(source.name()),
          source.state(),
          source.epoch() == 0 ? "" : source.epoch(),
          hasBatches ? source.height() : "",
          source.timeNs().map(Times::formatNanos).orElse(""),
          source.place().equals(source.name()) ? "" : TerminalText.of(source.place()));
    }
    table.print(out);
    for (RecoveryReport.Examined source : report.sources()) {
      source.problems().forEach(one -> out.println(TerminalText.of(source.name() + ": " + one)));
    }
    section(
        out,
        "Other nodes:",
        report.peers().stream()
            .map(peer -> "node %d at %s: %s".formatted(peer.node(), peer.address(), peer.state()))
            .toList());
    report
        .kept()
        .ifPresent(kept -> print(kept, report.action() == RecoveryReport.Action.DRILL, out));
    section(out, "Warnings:", report.warnings());
    section(out, report.isApplied() ? "Done:" : "With " + confirmation + ":", report.changes());
    section(out, "Settings:", report.settings());
    if (report.obstacles().isEmpty()) {
      List<String> steps = report.steps();
      section(
          out,
          report.isApplied() || report.changes().isEmpty() ? "Next:" : "Afterwards:",
          IntStream.range(0, steps.size()).mapToObj(i -> i + 1 + ". " + steps.get(i)).toList());
    }
    section(out, "Cannot recover yet:", report.obstacles());
    if (!report.isApplied()) {
      boolean isReady = report.obstacles().isEmpty() && !report.changes().isEmpty();
      out.println();
      out.println(
          "Nothing was changed."
              + (isReady ? " To do this, repeat the command with " + confirmation + "." : ""));
    }
  }

  private static void print(RecoveryReport.Kept kept, boolean isDrill, PrintWriter out) {
    String time = Times.formatNanos(kept.timeNs());
    out.printf("%nKeeps the history up to height %d, %s:%n", kept.height(), time);
    for (RecoveryReport.Part part : kept.parts()) {
      out.printf(
          "  heights %d to %d from %s%n",
          part.firstHeight(), part.lastHeight(), TerminalText.of(part.source()));
    }
    out.println(
        isDrill
            ? "A real recovery from these sources would lose whatever was answered after that time."
            : "Whatever was answered after that time is lost, and its ids are free again.");
    if (kept.discarded().batches() > 0) {
      DiscardedView.print(kept.discarded(), out);
    }
  }

  private static void section(PrintWriter out, String title, List<String> lines) {
    if (!lines.isEmpty()) {
      out.println();
      out.println(title);
      lines.forEach(line -> out.println("  " + TerminalText.of(line)));
    }
  }

  public static ObjectNode toJson(RecoveryReport report) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("action", report.action().name().toLowerCase(Locale.ROOT));
    json.put("applied", report.isApplied());
    ArrayNode sources = json.putArray("sources");
    for (RecoveryReport.Examined source : report.sources()) {
      ObjectNode row = sources.addObject().put("name", source.name()).put("place", source.place());
      row.put("state", source.state()).put("epoch", source.epoch()).put("height", source.height());
      source.timeNs().ifPresent(timeNs -> row.put("time", Times.formatNanos(timeNs)));
      source.problems().forEach(row.putArray("problems")::add);
    }
    json.set("peers", JsonText.tree(report.peers()));
    report.kept().ifPresent(kept -> json.set("kept", toJson(kept)));
    report.warnings().forEach(json.putArray("warnings")::add);
    report.changes().forEach(json.putArray("changes")::add);
    report.settings().forEach(json.putArray("settings")::add);
    report.steps().forEach(json.putArray("steps")::add);
    report.obstacles().forEach(json.putArray("obstacles")::add);
    return json;
  }

  private static ObjectNode toJson(RecoveryReport.Kept kept) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("height", kept.height());
    json.put("time", Times.formatNanos(kept.timeNs())).put("epoch", kept.epoch());
    json.set("parts", JsonText.tree(kept.parts()));
    json.set("discarded", DiscardedView.toJson(kept.discarded()));
    return json;
  }
}
