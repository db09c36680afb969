package io.tallystick.cli.command.hold;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tallystick.cli.command.common.HoldOptions;
import io.tallystick.cli.command.common.ReferenceOptions;
import io.tallystick.cli.command.common.Seconds;
import io.tallystick.cli.command.common.SubmissionCommand;
import io.tallystick.cli.command.common.UserData;
import io.tallystick.client.ApiClient;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    description =
        "Reserve an amount until it is posted, voided or expires. After a failure repeat the command with the same --id.",
    footer = {
      "",
      "Example:",
      "  ./tallystick hold create --id h-1 --debit customer:1 --credit shop:7 \\",
      "      --amount 40 --ledger EUR --code 1 --timeout 1h"
    })
public final class HoldCreateCommand extends SubmissionCommand {
  @Mixin final HoldOptions hold = new HoldOptions();
  @Mixin final ReferenceOptions references = new ReferenceOptions();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = Seconds.class,
      description = "The hold expires after this time: " + Seconds.FORMS + " (default: never).")
  Long timeout;

  record Fields(
      @JsonUnwrapped HoldOptions.Terms terms,
      List<String> flags,
      Optional<Long> timeout,
      @JsonUnwrapped UserData userData) {}

  public HoldCreateCommand() {
    super("hold", "held");
  }

  @Override
  protected Record fields(ApiClient api) {
    return new Fields(
        hold.terms(this, api),
        List.of("pending"),
        Optional.ofNullable(timeout),
        references.userData(this));
  }
}
