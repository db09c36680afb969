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

public final class AccountView {
  private AccountView() {}

  public static TextTable facts(JsonNode account, Ledgers ledgers) {
    LedgerInfo ledger = ledgers.ofAnswer(account);
    String debits = Json.text(account, "debits_posted");
    String credits = Json.text(account, "credits_posted");
    TextTable table = TextTable.facts();
    table.fact("account", Json.text(account, "id"));
    table.fact("ledger", ledger.code());
    table.fact("code", Json.text(account, "code"));
    table.fact("flags", String.join(", ", Json.texts(account, "flags")));
    boolean restricted = account.path("restricted").asBoolean();
    table.fact("restricted", restricted ? "yes: only its owner and operators can credit it" : "");
    table.fact("debits posted", ledger.amount(debits));
    table.fact("credits posted", ledger.amount(credits));
    table.fact("balance", balance(debits, credits, ledger));
    table.fact("debits pending", ledger.amount(Json.text(account, "debits_pending")));
    table.fact("credits pending", ledger.amount(Json.text(account, "credits_pending")));
    table.fact("available", ledger.amount(Long.toString(available(account))));
    table.fact("user data 128", unlessZero(Json.text(account, "user_data_128")));
    table.fact("user data 64", unlessZero(Json.text(account, "user_data_64")));
    table.fact("user data 32", unlessZero(Json.text(account, "user_data_32")));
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
    TextTable table =
        TextTable.titled(
            "account",
            "ledger",
            ">code",
            ">balance",
            ">debits pending",
            ">credits pending",
            "flags");
    for (JsonNode row : accounts) {
      LedgerInfo ledger = ledgers.ofAnswer(row);
      table.row(
          Json.text(row, "id"),
          ledger.code(),
          Json.text(row, "code"),
          balance(Json.text(row, "debits_posted"), Json.text(row, "credits_posted"), ledger),
          ledger.amount(Json.text(row, "debits_pending")),
          ledger.amount(Json.text(row, "credits_pending")),
          String.join(", ", Json.texts(row, "flags")));
    }
    return table;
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
    for (JsonNode row : balances) {
      balanceAt.put(
          Json.text(row, "timestamp"),
          balance(Json.text(row, "debits_posted"), Json.text(row, "credits_posted"), ledger));
    }
    TextTable table =
        TextTable.titled(
            "time",
            "counterparty",
            ">debit",
            ">credit",
            ">balance",
            ">not posted",
            "value date",
            "what",
            "id",
            "note");
    for (JsonNode row : transfers) {
      boolean debit = Json.text(row, "debit_account_id").equals(id);
      String amount = ledger.amount(TransferView.amountOf(row));
      boolean isPosted = TransferView.isPosted(row);
      String time = Json.text(row, "timestamp");
      table.row(
          Times.formatNanos(Json.number(row, "timestamp")),
          Json.text(row, debit ? "credit_account_id" : "debit_account_id"),
          isPosted && debit ? amount : "",
          isPosted && !debit ? amount : "",
          balanceAt.getOrDefault(time, ""),
          isPosted ? "" : amount,
          Times.formatValueDate((int) Json.number(row, "user_data_32")),
          TransferView.what(row),
          TransferView.nameOf(row),
          Json.text(row, "note"));
    }
    return table;
  }

  /** Credits less debits, with a sign. */
  private static String balance(String debits, String credits, LedgerInfo ledger) {
    if (debits.isEmpty() || credits.isEmpty()) {
      return "";
    }
    return ledger.amount(new BigInteger(credits).subtract(new BigInteger(debits)).toString());
  }

  private static String unlessZero(String number) {
    return number.equals("0") ? "" : number;
  }
}
