package io.tallystick.cli.command.log;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.batch.BatchLimits;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.Columns;
import io.tallystick.cli.view.TransferView;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Ledgers;
import io.tallystick.options.ExitCode;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Times;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code batch show}. */
@Command(
    description = "Show a settled batch: its header and, on request, its records.",
    footer = {
      "",
      "Examples:",
      "  ./tallystick batch show 1",
      "  ./tallystick batch show 42 --records 10"
    })
public final class BatchCommand extends ClientCommand {
  private static final int RECORDS_MAX = BatchLimits.RECORDS_MAX;

  @Parameters(index = "0", paramLabel = "HEIGHT", description = "Height of the batch, from 1.")
  long height;

  @Option(
      names = "--records",
      paramLabel = "N",
      defaultValue = "0",
      description = "Number of records to show (default: ${DEFAULT-VALUE}).")
  int records;

  @Override
  protected int run(LedgerClient client) {
    ApiClient api = client.api();
    if (height < 1) {
      throw usage("heights start at 1");
    }
    requireRange("--records", records, 0, RECORDS_MAX);
    JsonNode batch = api.get("/v1/batches/" + height);
    List<JsonNode> rows = records == 0 ? List.of() : records(api);
    if (output.json) {
      ObjectNode answer = JsonNodeFactory.instance.objectNode();
      answer.set("batch", batch);
      answer.putArray("records").addAll(rows);
      output.print(records == 0 ? batch : answer);
    } else {
      header(batch).print(out());
      if (records > 0) {
        out().println();
        table(rows, Ledgers.read(api)).print(out());
      }
    }
    return ExitCode.DONE;
  }

  private List<JsonNode> records(ApiClient api) {
    List<JsonNode> rows = new ArrayList<>();
    api.get("/v1/batches/" + height + "/records?limit=" + records)
        .path("records")
        .forEach(rows::add);
    return rows;
  }

  private static TextTable header(JsonNode batch) {
    TextTable table = TextTable.facts();
    table.fact("batch", Json.text(batch, "height"));
    table.fact("records", Json.text(batch, "count"));
    table.fact("first record", Json.text(batch, "first_number"));
    table.fact("stamped", Times.formatNanos(Json.number(batch, "timestamp")));
    table.fact("term", Json.text(batch, "term"));
    table.fact("epoch", Json.text(batch, "epoch"));
    table.fact("ends journal unit", Json.text(batch, "closes_unit").equals("true") ? "yes" : "no");
    table.fact("hash", Json.text(batch, "hash"));
    table.fact("previous hash", Json.text(batch, "previous_hash"));
    table.fact("Merkle root", Json.text(batch, "merkle_root"));
    table.fact("refused digest", Json.text(batch, "refused_digest"));
    table.fact("side digest", Json.text(batch, "side_digest"));
    return table;
  }

  private static TextTable table(List<JsonNode> rows, Ledgers ledgers) {
    return new Columns()
        .text(">record", "number")
        .text("debit account", "debit_account_id")
        .text("credit account", "credit_account_id")
        .amountAndCode(ledgers)
        .add("what", TransferView::what)
        .text("id", "id")
        .of(rows);
  }
}
