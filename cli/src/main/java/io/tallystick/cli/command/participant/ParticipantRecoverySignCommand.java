package io.tallystick.cli.command.participant;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.ConsoleCommand;
import io.tallystick.cli.command.common.NewKeyOption;
import io.tallystick.client.Json;
import io.tallystick.options.ExitCode;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.OfficerSignatures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code participant recovery sign}. */
@Command(
    description = {
      "Sign a recovery as an officer, and print the signature. Sends nothing to a server.",
      "The signature covers the participant and the new key with its roles and validity."
    },
    footer = {
      "",
      "Example:",
      "  ./tallystick participant recovery sign bank-a --public-key KEY \\",
      "      --roles admin --revoke-others --officer-key officer-1.pem > one.json"
    })
public final class ParticipantRecoverySignCommand extends ConsoleCommand {
  @Mixin final NewKeyOption added = new NewKeyOption();

  @Parameters(index = "0", paramLabel = "CODE", description = "The participant.")
  String code;

  @Option(
      names = "--revoke-others",
      description = "Immediately revoke all other keys of the participant, except its officers'.")
  boolean revokeOthers;

  @Option(
      names = "--officer-key",
      required = true,
      paramLabel = "FILE",
      description = "The officer's private key.")
  Path officerKey;

  @Override
  public Integer call() throws IOException {
    byte[] publicKey = added.bytes();
    byte[] row = new byte[KeyRequest.BYTES];
    KeyRequest.begin(
        row, 0, KeyAction.RECOVER, KeyIds.of(KeyType.ED25519.number(), publicKey), code);
    KeyRequest.brings(
        row, 0, KeyType.ED25519, added.roleBits(), added.notBeforeNanos(), added.notAfterNanos());
    KeyRequest.flags(row, 0, revokeOthers ? KeyRequest.REVOKE_OTHERS : 0);
    SigningKey officer = KeyFile.read(officerKey);
    byte[] signature = officer.sign(OfficerSignatures.statement(row, 0, publicKey));
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("key_id", KeyIds.text(officer.id()))
        .put("signature", Base64.getEncoder().encodeToString(signature));
    out().println(Json.pretty(json));
    return ExitCode.DONE;
  }
}
