package io.tallystick.cli.command.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.client.Account;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.WaitingOption;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.toolkit.block.AccountBlock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Base class of {@code account block} and {@code account unblock}. */
abstract class BlockingCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "The account.")
  String name;

  @Mixin final WaitingOption waiting = new WaitingOption();

  record Printed(
      String account,
      boolean blocked,
      @JsonInclude(JsonInclude.Include.ALWAYS) Optional<String> hold,
      List<String> remarks,
      Optional<List<JsonNode>> escrows) {}

  /**
   * The account, if the caller is an operator. A participant's own block would be no block: it
   * could void the hold itself.
   */
  final Account account(LedgerClient client) {
    requireOperator(client.api());
    return client
        .account(id("account", name))
        .orElseThrow(
            () -> ProtocolError.ACCOUNT_NOT_FOUND.error("There is no account " + name + "."));
  }

  /** An empty list of ledgers declares nothing, and the server checks the role before the list. */
  private static void requireOperator(ApiClient api) {
    try {
      api.post("/v1/ledgers", JsonNodeFactory.instance.arrayNode());
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.INVALID) {
        throw problem;
      }
    }
  }

  static AccountBlock blockOf(LedgerClient client, Account account) {
    return new AccountBlock(client, account, () -> UUID.randomUUID().toString());
  }

  final Printed printed(AccountBlock.Result result, Optional<List<JsonNode>> escrows) {
    return new Printed(
        name,
        result.isBlocked(),
        Optional.of(result.hold()).filter(hold -> !hold.isEmpty()),
        result.remarks(),
        escrows);
  }

  final void print(String state, AccountBlock.Result result) {
    out()
        .println(
            state
                + ": account "
                + name
                + (result.hold().isEmpty() ? "" : ", by the hold " + result.hold()));
    result.remarks().forEach(remark -> out().println(TerminalText.of(remark)));
  }
}
