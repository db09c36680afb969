package io.tallystick.cli.command.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.TransferView;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Ledgers;
import io.tallystick.client.Pages;
import io.tallystick.options.ExitCode;
import io.tallystick.toolkit.format.Quantities;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code transfer list}. */
@Command(
    description = "Search settled transfers, newest first. All conditions must match.",
    footer = {
      "",
      "Examples:",
      "  ./tallystick transfer list --limit 50",
      "  ./tallystick transfer list --account shop:7 --side credit --code 2",
      "  ./tallystick transfer list --submitter bank-a --since 2026-11-24",
      "  ./tallystick transfer list --signed-by 7532bb0ecd5f7e3af54caa15c43253cf \\",
      "      --limit 10000 --json"
    })
public final class TransferListCommand extends ClientCommand {
  @Mixin final SearchOption search = new SearchOption();

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "20",
      description = "Maximum number of transfers (default: ${DEFAULT-VALUE}).")
  int limit;

  @Override
  protected int run(LedgerClient client) {
    ApiClient api = client.api();
    if (limit < 1) {
      throw usage("--limit takes 1 or more");
    }
    List<JsonNode> transfers =
        search.account == null
            ? Pages.first(api, search.query(this, api).on("/v1/transfers"), "transfers", limit)
            : search.ofAccount(this, api).limit(limit).toList();
    output.printList(
        "transfers",
        transfers,
        "No matching transfers.",
        () -> TransferView.list(transfers, Ledgers.read(api)));
    long unnamed = transfers.stream().filter(row -> !row.has("key")).count();
    if (search.signedBy != null && unnamed > 0) {
      err()
          .printf(
              "%s of them name no key: any key of the participant may have submitted those%n",
              Quantities.count(unnamed));
    }
    return ExitCode.DONE;
  }
}
