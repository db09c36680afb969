package io.tallystick.cli.command.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.AccountView;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Ledgers;
import io.tallystick.client.Pages;
import io.tallystick.options.ExitCode;
import io.tallystick.options.ThroughOption;
import io.tallystick.toolkit.format.Times;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code account show}. */
@Command(
    description = {
      "Show an account: its current or past balances, or its transfers.",
      "The available amount is the balance less the holds against it. For an account whose credits must not exceed its debits, it counts debits as positive."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick account show customer:1",
      "  ./tallystick account show customer:1 --history --limit 50",
      "  ./tallystick account show customer:1 --at 2026-11-24T10:15:00Z",
      "  ./tallystick account show customer:1 --through 2026-11-30 --zone +01:00"
    })
public final class AccountShowCommand extends ClientCommand {
  private static final int LIMIT_MAX = 8_190;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name, number, UUID or internal id.")
  String name;

  @Option(names = "--history", description = "Show its transfers, newest first.")
  boolean history;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      description =
          "Show the balances at this time, such as 2026-11-24T10:15:00Z. For a day's closing balances, use --through.")
  String at;

  @Mixin final ThroughOption through = new ThroughOption();

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "20",
      description = "Maximum number of transfers (default: ${DEFAULT-VALUE}).")
  int limit;

  @Override
  protected int run(LedgerClient client) {
    ApiClient api = client.api();
    Optional<Long> atNanos = through.endNanos("--at", at);
    if (history && atNanos.isPresent()) {
      throw usage("--history cannot be used together with --at or --through");
    }
    requireRange("--limit", limit, 1, LIMIT_MAX);
    String path = "/v1/accounts/" + ApiClient.encode(id("account", name));
    if (history) {
      showHistory(api, path);
    } else {
      showBalances(api, path, atNanos);
    }
    return ExitCode.DONE;
  }

  private void showBalances(ApiClient api, String path, Optional<Long> atNanos) {
    JsonNode account = accountOf(api, path, atNanos);
    if (output.json) {
      String available = Long.toString(AccountView.available(account));
      output.print(((ObjectNode) account).put("available", available));
    } else {
      AccountView.facts(account, Ledgers.read(api)).print(out());
    }
  }

  private JsonNode accountOf(ApiClient api, String path, Optional<Long> atNanos) {
    try {
      return api.get(path + atNanos.map(nanos -> "?at=" + nanos).orElse(""));
    } catch (TallystickException e) {
      if (e.kind() != ErrorKind.NOT_FOUND || atNanos.isEmpty()) {
        throw e;
      }
      throw TallystickException.of(
          ErrorKind.NOT_FOUND,
          e.code(),
          "Account " + name + " did not exist at " + Times.formatNanos(atNanos.get()) + ".");
    }
  }

  private void showHistory(ApiClient api, String path) {
    JsonNode account = api.get(path);
    List<JsonNode> transfers = Pages.first(api, path + "/transfers", "transfers", limit);
    List<JsonNode> balances =
        AccountView.keepsHistory(account)
            ? Pages.first(api, path + "/balances", "balances", limit)
            : List.of();
    if (output.json) {
      ObjectNode answer = JsonNodeFactory.instance.objectNode();
      answer.set("account", account);
      answer.putArray("transfers").addAll(transfers);
      answer.putArray("balances").addAll(balances);
      output.print(answer);
    } else {
      AccountView.history(account, transfers, balances, Ledgers.read(api)).print(out());
    }
  }
}
