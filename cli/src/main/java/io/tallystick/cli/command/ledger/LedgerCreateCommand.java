package io.tallystick.cli.command.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.format.Iso4217;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.protocol.LedgerRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ledger create}. */
@Command(
    description = "Declare a ledger: a currency by its ISO 4217 code, or another asset.",
    footer = {
      "",
      "Examples:",
      "  ./tallystick ledger create EUR",
      "  ./tallystick ledger create EUR --scale 2",
      "  ./tallystick ledger create GOLD-G --id 100001 --scale 4",
      "  ./tallystick ledger create ACME --id 30001 --scale 0 \\",
      "      --issue-account @acme/issued"
    })
public final class LedgerCreateCommand extends ClientCommand {
  @Parameters(
      index = "0",
      paramLabel = "CODE",
      description = "ISO 4217 code such as EUR, or your own code.")
  String code;

  @Option(
      names = "--scale",
      paramLabel = "PLACES",
      description = "Decimal places (default: from ISO 4217).")
  Integer scale;

  @Option(
      names = "--id",
      paramLabel = "NUMBER",
      description = "Ledger number (default: from ISO 4217; required for other assets).")
  Long id;

  @Option(
      names = "--issue-account",
      paramLabel = "ACCOUNT",
      description =
          "Make it an issued ledger: only this account, which its owner opens afterwards, can be overdrawn. Cannot be changed.")
  String issueAccount;

  @Option(
      names = "--registrar",
      paramLabel = "CODE",
      description =
          "Make it a private ledger: only this participant and operators open accounts. Cannot be changed.")
  String registrar;

  @Override
  protected int run(LedgerClient client) {
    boolean whole = id != null && scale != null;
    if (!whole && LedgerRequest.codeAcceptable(code) && Iso4217.ofCode(code).isEmpty()) {
      throw usage(code + " is not an ISO 4217 code, so --id and --scale are required");
    }
    ObjectNode request = JsonNodeFactory.instance.objectNode().put("code", code);
    if (scale != null) {
      request.put("scale", scale);
    }
    if (id != null) {
      request.put("id", id);
    }
    if (issueAccount != null) {
      request.put("issue_account", id("--issue-account", issueAccount));
    }
    if (registrar != null) {
      request.put("registrar", registrar);
    }
    return report(
        client.api().post("/v1/ledgers", request), "ledger " + code, LedgerCreateCommand::done);
  }

  private static String done(JsonNode answer) {
    LedgerInfo ledger = LedgerInfo.of(answer);
    return "%s: ledger %s, number %d, %d decimal places"
        .formatted(
            Json.text(answer, "result"), ledger.code(), ledger.unsignedNumber(), ledger.scale());
  }
}
