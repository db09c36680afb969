package io.tallystick.cli.command.escrow;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tallystick.cli.command.common.HoldOptions;
import io.tallystick.cli.command.common.ReferenceOptions;
import io.tallystick.cli.command.common.Seconds;
import io.tallystick.cli.command.common.SubmissionCommand;
import io.tallystick.cli.command.common.UserData;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.TransferId;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code escrow create}. */
@Command(
    description = {
      "Put an amount in escrow. You cannot take it back: it returns to you only if the payee or the"
          + " agent refunds it, or when --timeout ends.",
      "After a failure repeat the command with the same --id. Also exits with 0 if the escrow is"
          + " waiting for approvals."
    },
    footer = {
      "",
      "Example:",
      "  ./tallystick escrow create --id claim-7 --debit cash --credit @garage/cash \\",
      "      --amount 5000 --ledger EUR --code 1 --timeout 2592000 \\",
      "      --agent @assessors/agent"
    })
public final class EscrowCreateCommand extends SubmissionCommand {
  @Mixin final HoldOptions hold = new HoldOptions();
  @Mixin final ReferenceOptions references = new ReferenceOptions();

  @Option(
      names = "--timeout",
      required = true,
      paramLabel = "DURATION",
      converter = Seconds.class,
      description = "The amount returns to the payer after this time: " + Seconds.FORMS + ".")
  long timeout;

  @Option(
      names = "--agent",
      paramLabel = "ACCOUNT",
      description = "The account whose owner releases or refunds the amount.")
  String agent;

  @Option(
      names = "--condition",
      paramLabel = "HEX",
      description = "The SHA-256 of a secret with which the payee takes the amount.")
  String condition;

  record Fields(
      Optional<String> agent,
      Optional<String> condition,
      @JsonUnwrapped HoldOptions.Terms terms,
      long timeout,
      @JsonUnwrapped UserData userData) {}

  public EscrowCreateCommand() {
    super("escrow", "held");
  }

  @Override
  protected Record fields(ApiClient api) {
    if ((agent == null) == (condition == null)) {
      throw usage("give either --agent or --condition");
    }
    if (timeout <= 0) {
      throw usage(
          "--timeout must be above 0: the time after which the amount returns to the payer");
    }
    if (condition != null && references.setsUserData128()) {
      throw usage("--condition takes the place of --document and --user-data-128");
    }
    return new Fields(
        optionalId("--agent", agent),
        Optional.ofNullable(condition).map(typed -> hex("--condition", typed)),
        hold.terms(this, api),
        timeout,
        references.userData(this));
  }

  @Override
  protected void check(LedgerClient client, String id) {
    if (condition != null) {
      new RevealedSecrets(client).refuse(hex("--condition", condition), TransferId.of(id));
    }
  }
}
