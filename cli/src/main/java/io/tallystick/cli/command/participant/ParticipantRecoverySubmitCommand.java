package io.tallystick.cli.command.participant;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.format.Json;
import io.tallystick.cli.command.common.NewKeyOption;
import io.tallystick.client.LedgerClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code participant recovery submit}. */
@Command(
    description =
        "Submit a recovery with the officers' signatures. Any officer's key signs the request.",
    footer = {
      "",
      "Example:",
      "  ./tallystick participant recovery submit bank-a --public-key KEY \\",
      "      --roles admin --revoke-others --signatures one.json,two.json \\",
      "      --key officer-1.pem"
    })
public final class ParticipantRecoverySubmitCommand extends KeyChangeCommand {
  @Mixin final NewKeyOption added = new NewKeyOption();

  @Option(
      names = "--revoke-others",
      description = "Immediately revoke all other keys of the participant, except its officers'.")
  boolean revokeOthers;

  @Option(
      names = "--signatures",
      required = true,
      split = ",",
      paramLabel = "FILE",
      description = "Output of recovery sign, one file per officer.")
  List<Path> signatures = new ArrayList<>();

  @Override
  protected int run(LedgerClient client) throws IOException {
    ObjectNode row = JsonNodeFactory.instance.objectNode();
    row.put("action", "recover").put("revoke_others", revokeOthers);
    added.put(row);
    ArrayNode all = row.putArray("signatures");
    for (Path file : signatures) {
      all.add(read(file));
    }
    return submit(client.api(), row, "recovered");
  }

  private JsonNode read(Path file) throws IOException {
    try {
      return Json.mapper().readTree(Files.readAllBytes(file));
    } catch (JsonProcessingException e) {
      throw usage("--signatures " + file + ": not an output of recovery sign");
    }
  }
}
