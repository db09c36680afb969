package io.tallystick.cli.command.approval;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.ApprovalView;
import io.tallystick.cli.view.ProposedPolicy;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.options.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code approval history}. */
@Command(
    description = {
      "List a guarded account's past requests, newest first.",
      "Shows what was requested, who asked, who decided and when, and the reason of a decline. An"
          + " account keeps its latest requests, about 500 of the programs' steps."
    },
    footer = {"", "Example:", "  ./tallystick approval history control --limit 5"})
public final class ApprovalHistoryCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "The account.")
  String name;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of requests (default: 20).")
  int limit = 20;

  @Override
  protected int run(LedgerClient client) {
    if (limit < 1) {
      throw usage("--limit is at least 1");
    }
    ApiClient api = client.api();
    String path =
        "/v1/accounts/" + ApiClient.encode(id("account", name)) + "/approvals?state=ended";
    ObjectNode all = JsonNodeFactory.instance.objectNode();
    ArrayNode ended = all.putArray("ended").addAll(Pages.first(api, path, "ended", limit));
    if (output.json) {
      ProposedPolicy.addToAll(ended);
      output.print(all);
    } else if (ended.isEmpty()) {
      out().println("No request has ended.");
    } else {
      new ApprovalView(api).history(ended, out());
    }
    return ExitCode.DONE;
  }
}
