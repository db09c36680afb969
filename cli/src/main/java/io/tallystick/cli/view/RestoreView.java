package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TerminalText;
import io.tallystick.recovery.options.RestoreOptions;
import io.tallystick.recovery.report.RebuildReport;
import io.tallystick.recovery.report.RestoreReport;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.toolkit.format.Times;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;

/** Shows the result of a restore. */
public final class RestoreView {
  private RestoreView() {}

  public static void print(RestoreReport report, RestoreOptions options, PrintWriter out) {
    RebuildReport history = report.history();
    out.printf(
        "%s %s up to height %s (%s records, settled by %s) in %s, epoch %d%nhead %d:%s%n",
        report.isWritten() ? "restored" : "can restore",
        options.data(),
        Quantities.count(history.height()),
        Quantities.count(history.records()),
        Times.formatNanos(report.timeNs()),
        Quantities.duration(TimeUnit.MILLISECONDS.toNanos(history.elapsedMs())),
        history.epoch(),
        history.height(),
        history.hash());
    if (options.until().goesBack()) {
      print(report.discarded(), out);
    }
    history.notes().forEach(note -> out.println("note: " + TerminalText.of(note)));
    out.println();
    out.println(
        report.isWritten()
            ? "Next: start the node with an empty Cassandra, a new log origin and a new archive."
                + " Programs pay nothing out until ./tallystick pay-out resume. See"
                + " docs/operate/recovery.md."
            : "Nothing was restored. To discard all this, repeat the command with"
                + " --discard-later.");
  }

  static void print(RestoreReport.Discarded discarded, PrintWriter out) {
    out.printf(
        "discards %s%s answered transfers in %s batches; their ids can be used again%n",
        discarded.isComplete() ? "" : "at least ",
        Quantities.count(discarded.transfers()),
        Quantities.count(discarded.batches()));
    JsonNode json = toJson(discarded);
    section(
        out,
        "Discarded revocations. Repeat them before members can reach the ledger:",
        json.path("revocations"));
    section(
        out,
        "Discarded policies, freezes, blocks and restrictions. Repeat them, too:",
        json.path("account_changes"));
    section(
        out,
        "Discarded pay-outs and payment orders. The bank may have executed them:",
        json.path("pay_outs"));
    if (discarded.unlisted() > 0) {
      out.println("and " + Quantities.count(discarded.unlisted()) + " more, which are not listed");
    }
  }

  /** Prints a table with a column for each field of the rows; nothing if there are none. */
  private static void section(PrintWriter out, String heading, JsonNode rows) {
    if (!rows.isEmpty()) {
      out.printf("%n%s%n", heading);
      Columns columns = new Columns();
      rows.get(0).fieldNames().forEachRemaining(field -> columns.text(field, field));
      columns.of(rows).print(out);
    }
  }

  public static ObjectNode toJson(RestoreReport report) {
    RebuildReport history = report.history();
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("restored", report.isWritten());
    json.put("height", history.height()).put("hash", history.hash());
    json.put("time", Times.formatNanos(report.timeNs()));
    json.put("records", history.records()).put("epoch", history.epoch());
    json.put("elapsed_ms", history.elapsedMs());
    json.set("discarded", toJson(report.discarded()));
    history.notes().forEach(json.putArray("notes")::add);
    history.warnings().forEach(json.putArray("warnings")::add);
    return json;
  }

  static ObjectNode toJson(RestoreReport.Discarded discarded) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("batches", discarded.batches()).put("transfers", discarded.transfers());
    json.put("complete", discarded.isComplete()).put("unlisted", discarded.unlisted());
    ArrayNode revocations = json.putArray("revocations");
    for (RestoreReport.Revocation one : discarded.revocations()) {
      revocations
          .addObject()
          .put("time", Times.formatNanos(one.timeNs()))
          .put("participant", one.participant())
          .put("what", one.what());
    }
    ArrayNode changes = json.putArray("account_changes");
    for (RestoreReport.AccountChange one : discarded.changes()) {
      changes
          .addObject()
          .put("time", Times.formatNanos(one.timeNs()))
          .put("account", one.account())
          .put("what", one.what());
    }
    ArrayNode payOuts = json.putArray("pay_outs");
    for (RestoreReport.PayOut one : discarded.payOuts()) {
      payOuts
          .addObject()
          .put("time", Times.formatNanos(one.timeNs()))
          .put("code", one.code())
          .put("account", one.account())
          .put("amount", one.amount())
          .put("note", one.note());
    }
    return json;
  }
}
