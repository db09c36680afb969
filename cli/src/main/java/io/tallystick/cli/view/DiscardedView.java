package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.recovery.report.Discarded;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.toolkit.format.Times;
import java.io.PrintWriter;

/** Shows what a recovery undoes. */
final class DiscardedView {
  private DiscardedView() {}

  static void print(Discarded discarded, PrintWriter out) {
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

  static ObjectNode toJson(Discarded discarded) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("batches", discarded.batches()).put("transfers", discarded.transfers());
    json.put("complete", discarded.isComplete()).put("unlisted", discarded.unlisted());
    ArrayNode revocations = json.putArray("revocations");
    for (Discarded.Revocation one : discarded.revocations()) {
      revocations
          .addObject()
          .put("time", Times.formatNanos(one.timeNs()))
          .put("participant", one.participant())
          .put("what", one.what());
    }
    ArrayNode changes = json.putArray("account_changes");
    for (Discarded.AccountChange one : discarded.changes()) {
      changes
          .addObject()
          .put("time", Times.formatNanos(one.timeNs()))
          .put("account", one.account())
          .put("what", one.what());
    }
    ArrayNode payOuts = json.putArray("pay_outs");
    for (Discarded.PayOut one : discarded.payOuts()) {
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
