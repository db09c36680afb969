package io.tallystick.toolkit.register;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.TallystickException;
import io.tallystick.client.BalanceSheet;
import io.tallystick.client.Balances;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Pages;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.toolkit.format.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * The holders of an issued ledger at a final time. Their balances add up to the supply.
 *
 * @param supply minor units
 * @param holders accounts with a balance, oldest first
 */
public record Register(LedgerInfo ledger, long timestampNs, long supply, List<Holder> holders) {
  /**
   * One account, with amounts in minor units.
   *
   * @param owner a participant's code; empty for the operator
   * @param holds the part of the balance that open holds reserve
   */
  public record Holder(String owner, String account, long balance, long holds) {}

  /**
   * Reads the register.
   *
   * @param at nanoseconds since 1970; empty for the newest final time
   * @param progress receives the number of accounts read, after each page
   * @throws TallystickException UNPROCESSABLE: {@code time_not_final}, {@code register_incomplete}
   */
  public static Register read(
      LedgerClient client, IssuedLedger ledger, OptionalLong at, LongConsumer progress) {
    long finalNs = ledger.now(client).timestampNs();
    // To the client 0 means now; the server refuses 1 like any time before the year 2000.
    long timestampNs = Math.max(1, at.orElse(finalNs));
    if (timestampNs > finalNs) {
      throw ToolkitError.TIME_NOT_FINAL.error(
          "Transfers can still settle at or before "
              + Times.formatNanos(timestampNs)
              + ". The newest final time is "
              + Times.formatNanos(finalNs)
              + "; the next transfer in any ledger advances it.");
    }
    long supply = ledger.supply(client.balances(List.of(ledger.issueAccount()), timestampNs));
    List<Holder> holders = new ArrayList<>();
    AtomicLong accounts = new AtomicLong();
    // Listed after the time is final, so the list has every account that existed then.
    Pages.from(
        client.api(),
        "/v1/accounts?ledger=" + ledger.info().unsignedNumber(),
        "",
        page -> {
          holders.addAll(
              holders(client, page.path("accounts"), ledger.issueAccount(), timestampNs));
          progress.accept(accounts.addAndGet(page.path("accounts").size()));
        });
    Register register = new Register(ledger.info(), timestampNs, supply, holders);
    register.requireComplete();
    return register;
  }

  private static List<Holder> holders(
      LedgerClient client, JsonNode accounts, String issueAccount, long timestampNs) {
    List<Holder> holders = new ArrayList<>();
    if (accounts.isEmpty()) {
      return holders;
    }
    BalanceSheet sheet = client.balances(accounts.findValuesAsText("internal_id"), timestampNs);
    for (JsonNode account : accounts) {
      Balances balances = sheet.of(Json.text(account, "internal_id"));
      if (balances.net() != 0 && !Json.text(account, "id").equals(issueAccount)) {
        holders.add(
            new Holder(
                Json.text(account, "owner"),
                Json.text(account, "id"),
                balances.net(),
                balances.debitsPending()));
      }
    }
    return holders;
  }

  private void requireComplete() {
    long total = holders.stream().mapToLong(Holder::balance).reduce(0, Math::addExact);
    if (total != supply) {
      throw ToolkitError.REGISTER_INCOMPLETE.error(
          "The accounts that this key may read hold "
              + ledger.amountWithCode(Long.toString(total))
              + ", but the supply is "
              + ledger.amountWithCode(Long.toString(supply))
              + ". Use a key of the registrar or an auditor.");
    }
  }
}
