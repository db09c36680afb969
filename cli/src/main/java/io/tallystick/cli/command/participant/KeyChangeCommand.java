package io.tallystick.cli.command.participant;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.RowAnswer;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.protocol.member.KeyResult;
import picocli.CommandLine.Parameters;

/** Base class of commands that change a key of a participant. */
abstract class KeyChangeCommand extends ClientCommand {
  private static final String WITHOUT_OPERATOR =
      "This would leave a time without a valid operator key. Keep the old key valid until the new"
          + " one starts (--replaced-until), or first add another operator key without an end.";

  @Parameters(index = "0", paramLabel = "CODE", description = "The participant.")
  String code;

  final int submit(ApiClient api, ObjectNode row, String done) {
    JsonNode answer =
        RowAnswer.only(api.post("/v1/participants/" + ApiClient.encode(code) + "/keys", row));
    String result = Json.text(answer, "result");
    String line =
        done + (result.equals("exists") ? " before" : "") + ": key " + Json.text(answer, "id");
    int exitCode = report(answer, "changing a key of " + code, changed -> line + " of " + code);
    if (!output.json && result.equals(KeyResult.LAST_OPERATOR_KEY.wireName())) {
      err().println(WITHOUT_OPERATOR);
    }
    return exitCode;
  }
}
