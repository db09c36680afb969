package io.tallystick.fx.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.defaults.DefaultStatus.Debt;
import io.tallystick.fx.defaults.DefaultStatus.Defaulter;
import io.tallystick.fx.defaults.Payable;
import io.tallystick.fx.defaults.book.Claim;
import io.tallystick.tables.TextTable;
import java.util.List;

/** Defaulters, loss shares and payable balances, as text and as JSON with minor units. */
public final class DefaultsView {
  private DefaultsView() {}

  public static String keptBack(Payable balance, Amounts amounts) {
    return "kept back from %s: %s, which it owes by %s"
        .formatted(
            balance.bank(),
            amounts.named(balance.keptBack(), balance.currency()),
            balance.through());
  }

  public static ObjectNode keptBackJson(Payable balance) {
    return of(balance.bank(), balance.currency())
        .put("amount", Long.toString(balance.keptBack()))
        .put("due_by", balance.through().toString());
  }

  public static TextTable claims(List<Claim> claims, Amounts amounts) {
    TextTable table =
        new TextTable("loss from", "member", "currency", "share", "recovered", "written off");
    for (Claim claim : claims) {
      String currency = claim.currency();
      table.row(
          claim.defaulter(),
          claim.member(),
          currency,
          amounts.of(claim.share(), currency),
          amounts.of(claim.recovered(), currency),
          amounts.of(claim.writtenOff(), currency));
    }
    return table;
  }

  public static TextTable payable(List<Payable> balances, Amounts amounts) {
    TextTable table =
        new TextTable("member", "currency", "balance", "kept back", "unfunded", "payable");
    for (Payable one : balances) {
      String currency = one.currency();
      table.row(
          one.bank(),
          currency,
          amounts.of(one.balance(), currency),
          amounts.of(one.keptBack(), currency),
          amounts.of(one.unfunded(), currency),
          amounts.of(one.amount(), currency));
    }
    return table;
  }

  public static ObjectNode json(Defaulter bank) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("member", bank.bank())
            .put("suspended", bank.isSuspended());
    bank.days().stream().map(Object::toString).forEach(json.putArray("short_on")::add);
    bank.keptOpen().stream().map(Object::toString).forEach(json.putArray("keeps_open")::add);
    ArrayNode debts = json.putArray("debts");
    for (Debt debt : bank.debts()) {
      debts
          .addObject()
          .put("currency", debt.currency())
          .put("short", Long.toString(debt.unshared()))
          .put("unrecovered", Long.toString(debt.unrecovered()));
    }
    return json;
  }

  public static ObjectNode json(Claim claim) {
    return of(claim.member(), claim.currency())
        .put("defaulter", claim.defaulter())
        .put("share", Long.toString(claim.share()))
        .put("recovered", Long.toString(claim.recovered()))
        .put("written_off", Long.toString(claim.writtenOff()));
  }

  public static ObjectNode json(Payable one) {
    return of(one.bank(), one.currency())
        .put("balance", Long.toString(one.balance()))
        .put("kept_back", Long.toString(one.keptBack()))
        .put("unfunded", Long.toString(one.unfunded()))
        .put("payable", Long.toString(one.amount()));
  }

  private static ObjectNode of(String member, String currency) {
    return JsonNodeFactory.instance.objectNode().put("member", member).put("currency", currency);
  }
}
