package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerInfo;
import io.tallystick.recovery.verify.VerifyReport;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Quantities;
import java.util.List;
import java.util.function.Function;

/** Totals by ledger: debits, credits, and whether they are equal. */
public final class LedgerTotals {
  private LedgerTotals() {}

  /** From a server's list of ledgers. */
  public static TextTable table(JsonNode ledgers) {
    return new Columns()
        .add("ledger", row -> LedgerInfo.of(row).code())
        .add(">number", row -> LedgerInfo.of(row).unsignedNumber())
        .add(">scale", row -> LedgerInfo.of(row).scale())
        .add(">accounts", ifTotalled(row -> Quantities.count(Json.number(row, "accounts"))))
        .add(">debits posted", total("debits_posted"))
        .add(">credits posted", total("credits_posted"))
        .add(">debits pending", total("debits_pending"))
        .add(">credits pending", total("credits_pending"))
        .add("", ifTotalled(row -> conserved(isEqual(row, "posted") && isEqual(row, "pending"))))
        .add("", row -> options(LedgerInfo.of(row)))
        .of(ledgers);
  }

  /** Only callers who can see all accounts get totals. */
  private static Function<JsonNode, String> ifTotalled(Function<JsonNode, String> cell) {
    return row -> row.has("accounts") ? cell.apply(row) : "";
  }

  private static Function<JsonNode, String> total(String field) {
    return ifTotalled(row -> LedgerInfo.of(row).amount(Json.text(row, field)));
  }

  private static boolean isEqual(JsonNode row, String kind) {
    return Json.text(row, "debits_" + kind).equals(Json.text(row, "credits_" + kind));
  }

  private static String options(LedgerInfo ledger) {
    String issued = ledger.issueAccount().isEmpty() ? "" : "issued by " + ledger.issueAccount();
    String registrar =
        ledger.registrar().isEmpty() ? "" : "private, registrar " + ledger.registrar();
    return issued.isEmpty() || registrar.isEmpty() ? issued + registrar : issued + "; " + registrar;
  }

  /** From totals recomputed by {@code verify}. */
  public static TextTable table(List<VerifyReport.LedgerTotals> totals) {
    TextTable table =
        TextTable.titled(
            "ledger",
            ">debits posted",
            ">credits posted",
            ">debits pending",
            ">credits pending",
            "");
    for (VerifyReport.LedgerTotals row : totals) {
      LedgerInfo ledger = new LedgerInfo(row.number(), row.code(), row.scale());
      table.row(
          row.code(),
          ledger.amount(row.debitsPosted()),
          ledger.amount(row.creditsPosted()),
          ledger.amount(row.debitsPending()),
          ledger.amount(row.creditsPending()),
          conserved(
              row.debitsPosted().equals(row.creditsPosted())
                  && row.debitsPending().equals(row.creditsPending())));
    }
    return table;
  }

  private static String conserved(boolean equal) {
    return equal ? "debits = credits" : "NOT EQUAL";
  }
}
