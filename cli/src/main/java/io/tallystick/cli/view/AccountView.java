package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Ledgers;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Times;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

public final class AccountView {
  private AccountView() {}

  public static TextTable facts(JsonNode account, Ledgers ledgers) {
    LedgerInfo ledger = ledgers.ofAnswer(account);

    TextTable table = TextTable.facts();
    table.fact("account", Json.text(account, "id"));
    table.fact("ledger", ledger.code());
    table.fact("code", Json.text(account, "code"));
    table.fact("flags", String.join(", ", Json.texts(account, "flags")));
    boolean restricted = account.path("restricted").asBoolean();
    table.fact("restricted", restricted ? "yes: only its owner and operators can credit it" : "");
    table.fact("debits posted", ledger.amount(Json.text(account, "debits_posted")));
    table.fact("credits posted", ledger.amount(Json.text(account, "credits_posted")));
    table.fact("balance", balance(account, ledger));
    table.fact("debits pending", ledger.amount(Json.text(account, "debits_pending")));
    table.fact("credits pending", ledger.amount(Json.text(account, "credits_pending")));
    table.fact("available", ledger.amount(Long.toString(available(account))));
    table.fact("user data 128", TransferView.unlessZero(Json.text(account, "user_data_128")));
    table.fact("user data 64", TransferView.unlessZero(Json.text(account, "user_data_64")));
    table.fact("user data 32", TransferView.unlessZero(Json.text(account, "user_data_32")));
    table.fact("created", Times.formatNanos(Json.number(account, "timestamp")));
    table.fact("as of height", Json.text(account, "height"));
    // For a future time: the ledger may still settle transfers before it.
    boolean open = Json.text(account, "final").equals("false");
    table.fact("final", open ? "no: transfers can settle until then" : "");
    return table;
  }

  /**
   * The balance less the holds against it, in minor units. An asset, whose credits must not exceed
   * its debits, counts from its debit side, so that the money which it has is positive.
   */
  public static long available(JsonNode account) {
    long credit = Json.number(account, "credits_posted") - Json.number(account, "debits_posted");
    return Json.texts(account, "flags").contains("credits_must_not_exceed_debits")
        ? -credit - Json.number(account, "credits_pending")
        : credit - Json.number(account, "debits_pending");
  }

  /** Accounts, one per line. */
  public static TextTable list(List<JsonNode> accounts, Ledgers ledgers) {
    return new Columns()
        .text("account", "id")
        .add("ledger", ledgers, (row, ledger) -> ledger.code())
        .text(">code", "code")
        .add(">balance", ledgers, AccountView::balance)
        .amount(">debits pending", "debits_pending", ledgers)
        .amount(">credits pending", "credits_pending", ledgers)
        .add("flags", row -> String.join(", ", Json.texts(row, "flags")))
        .of(accounts);
  }

  /** Whether the ledger records its balances after each transfer. */
  public static boolean keepsHistory(JsonNode account) {
    return Json.texts(account, "flags").contains("history");
  }

  /**
   * Its transfers, one per line. Debits and credits add up to the balance: the amounts of holds,
   * voids, expiries and refusals have a column of their own.
   *
   * @param balances its balances after transfers, if recorded
   */
  public static TextTable history(
      JsonNode account, List<JsonNode> transfers, List<JsonNode> balances, Ledgers ledgers) {
    LedgerInfo ledger = ledgers.ofAnswer(account);
    String id = Json.text(account, "id");
    Map<String, String> balanceAt = new HashMap<>();
    balances.forEach(row -> balanceAt.put(Json.text(row, "timestamp"), balance(row, ledger)));
    Predicate<JsonNode> debit = row -> Json.text(row, "debit_account_id").equals(id);
    Predicate<JsonNode> posted = TransferView::isPosted;
    return new Columns()
        .time("time", "timestamp")
        .add(
            "counterparty",
            row -> Json.text(row, debit.test(row) ? "credit_account_id" : "debit_account_id"))
        .add(">debit", amountIf(posted.and(debit), ledger))
        .add(">credit", amountIf(posted.and(debit.negate()), ledger))
        .add(">balance", row -> balanceAt.getOrDefault(Json.text(row, "timestamp"), ""))
        .add(">not posted", amountIf(posted.negate(), ledger))
        .add("value date", row -> Times.formatValueDate((int) Json.number(row, "user_data_32")))
        .add("what", TransferView::what)
        .add("id", TransferView::nameOf)
        .text("note", "note")
        .of(transfers);
  }

  private static Function<JsonNode, String> amountIf(Predicate<JsonNode> shown, LedgerInfo ledger) {
    return row -> shown.test(row) ? ledger.amount(Json.text(row, "amount")) : "";
  }

  /** Credits less debits, with a sign. */
  private static String balance(JsonNode row, LedgerInfo ledger) {
    String debits = Json.text(row, "debits_posted");
    String credits = Json.text(row, "credits_posted");
    if (debits.isEmpty() || credits.isEmpty()) {
      return "";
    }
    return ledger.amount(new BigInteger(credits).subtract(new BigInteger(debits)).toString());
  }
}
