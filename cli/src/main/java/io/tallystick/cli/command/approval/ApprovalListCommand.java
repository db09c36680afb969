package io.tallystick.cli.command.approval;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.ApprovalView;
import io.tallystick.cli.view.ProposedPolicy;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.options.ExitCode;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.member.KeyIds;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code approval list}. */
@Command(
    description = {
      "List requests that wait for approvals, oldest first, with what will be signed: transfers or"
          + " a proposed policy. Covers one guarded account, or all that you may see. The"
          + " transfers of a chain settle together or not at all."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick approval list",
      "  ./tallystick approval list --approver-key alice.pem",
      "  ./tallystick approval list treasury:main --json"
    })
public final class ApprovalListCommand extends ClientCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NAME",
      description = "The account (default: all).")
  String name;

  @Option(
      names = "--approver-key",
      paramLabel = "FILE",
      description = "An approver's private key: list only what it can still approve.")
  Path keyFile;

  @Override
  protected int run(LedgerClient client) throws IOException {
    ApiClient api = client.api();
    String approver = keyFile == null ? "" : "?approver=" + KeyIds.text(KeyFile.read(keyFile).id());
    return name == null ? all(api, approver) : one(api, approver);
  }

  private static String path(String account) {
    return "/v1/accounts/" + ApiClient.encode(account) + "/approvals";
  }

  private int one(ApiClient api, String approver) {
    ObjectNode all = JsonNodeFactory.instance.objectNode();
    ArrayNode waiting = all.putArray("waiting");
    Pages.forEach(api, path(id("account", name)) + approver, "waiting", waiting::add);
    if (output.json) {
      ProposedPolicy.addToAll(waiting);
      output.print(all);
    } else if (waiting.isEmpty()) {
      nothing();
    } else {
      new ApprovalView(api).list(waiting, out());
    }
    return ExitCode.DONE;
  }

  private void nothing() {
    out().println("Nothing waits for approvals.");
  }

  private int all(ApiClient api, String approver) {
    ObjectNode all = JsonNodeFactory.instance.objectNode();
    ArrayNode accounts = all.putArray("accounts");
    ArrayNode unanswered = all.putArray("unanswered");
    String others = "others_unanswered";
    Pages.from(
        api,
        "/v1/approvals" + approver,
        "",
        page -> {
          page.path("accounts").forEach(first -> accounts.add(whole(api, approver, first)));
          page.path("unanswered").forEach(unanswered::add);
          if (page.path(others).asBoolean()) {
            all.put(others, true);
          }
        });
    if (output.json) {
      accounts.forEach(account -> ProposedPolicy.addToAll(account.path("waiting")));
      output.print(all);
    } else if (accounts.isEmpty() && unanswered.isEmpty() && !all.has(others)) {
      nothing();
    } else {
      new ApprovalView(api).accounts(accounts, out());
    }
    if (unanswered.isEmpty() && !all.has(others)) {
      return ExitCode.DONE;
    }
    err()
        .println(
            "Not listed, since they did not respond in time: "
                + (unanswered.isEmpty() ? "other accounts" : unanswered)
                + ". Run the command again.");
    return ExitCode.UNREACHABLE;
  }

  /** Completes an account's list, of which {@code first} may hold only the first page. */
  private static ObjectNode whole(ApiClient api, String approver, JsonNode first) {
    ObjectNode account = JsonNodeFactory.instance.objectNode();
    account.set("account", first.get("account"));
    ArrayNode waiting = account.putArray("waiting");
    first.path("waiting").forEach(waiting::add);
    String cursor = Json.text(first, "cursor");
    if (!cursor.isEmpty()) {
      Pages.from(
          api,
          path(Json.text(first, "account")) + approver,
          cursor,
          page -> page.path("waiting").forEach(waiting::add));
    }
    return account;
  }
}
