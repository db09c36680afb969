package io.tallystick.cli.command.participant;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Ledgers;
import io.tallystick.client.Participants;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code participant update}. */
@Command(
    description = {
      "Change a participant's name, roles, recovery quorum or net debit caps, suspend it or"
          + " reinstate it. Values not given stay unchanged.",
      "For operators."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick participant update bank-a --roles read",
      "  ./tallystick participant update bank-a --cap EUR=1000000 --cap USD=default",
      "  ./tallystick participant update bank-a --suspended true"
    })
public final class ParticipantUpdateCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "CODE", description = "The participant.")
  String code;

  @Option(names = "--name", paramLabel = "TEXT", description = "Display name.")
  String name;

  @Option(
      names = "--roles",
      split = ",",
      paramLabel = "ROLE",
      description = "The complete list of its new roles: " + ParticipantCreateCommand.ROLES)
  List<String> roles;

  @Option(
      names = "--recovery-quorum",
      paramLabel = "N",
      description = "Number of officers who can jointly recover it; 0 disables recovery.")
  Integer quorum;

  @Option(
      names = "--suspended",
      arity = "1",
      paramLabel = "true|false",
      description = "true disables all its keys until it is set to false.")
  Boolean suspended;

  @Option(
      names = "--cap",
      paramLabel = "LEDGER=AMOUNT",
      description =
          "The most that it can have paid to others in a ledger, net and with its holds, such as EUR=1000000.00. LEDGER=default removes the cap. Can be repeated.")
  List<String> caps = new ArrayList<>();

  @Override
  protected int run(LedgerClient client) {
    ApiClient api = client.api();
    if (name == null && roles == null && quorum == null && suspended == null && caps.isEmpty()) {
      throw usage(
          "nothing to change: give --name, --roles, --recovery-quorum, --suspended or --cap");
    }
    ObjectNode row =
        Participants.nextVersion(api.get("/v1/participants/" + ApiClient.encode(code)));
    if (name != null) {
      row.put("name", name);
    }
    if (quorum != null) {
      row.put("recovery_quorum", quorum);
    }
    if (suspended != null) {
      row.put("suspended", suspended);
    }
    if (roles != null) {
      roles.forEach(row.putArray("roles")::add);
    }
    if (!caps.isEmpty()) {
      putCaps(row, Ledgers.read(api));
    }
    return report(
        api.post("/v1/participants", row),
        "participant " + code,
        done -> "changed: participant " + code);
  }

  private void putCaps(ObjectNode row, Ledgers ledgers) {
    for (String cap : caps) {
      String[] parts = cap.split("=", 2);
      if (parts.length < 2) {
        throw usage("--cap " + cap + ": write LEDGER=AMOUNT, such as EUR=1000000, or EUR=default");
      }
      LedgerInfo ledger = ledgers.get(parts[0]);
      Participants.putCap(
          row,
          ledger.code(),
          parts[1].equals("default")
              ? OptionalLong.empty()
              : OptionalLong.of(minorUnits("--cap", parts[1], ledger)));
    }
  }
}
