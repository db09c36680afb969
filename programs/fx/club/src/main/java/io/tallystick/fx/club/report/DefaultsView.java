package io.tallystick.fx.club.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.club.defaults.DefaultStatus.Debt;
import io.tallystick.fx.club.defaults.DefaultStatus.Defaulter;
import io.tallystick.fx.club.defaults.Payable;
import io.tallystick.fx.club.event.defaults.Claim;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.options.JsonText;
import io.tallystick.program.cli.Listing;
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
    record KeptBack(String member, String currency, String amount, String dueBy) {}
    String amount = Long.toString(balance.keptBack());
    return (ObjectNode)
        JsonText.tree(
            new KeptBack(balance.bank(), balance.currency(), amount, balance.through().toString()));
  }

  public static Listing<Claim> claims(List<Claim> claims, Amounts amounts) {
    return Listing.of(claims, (claim, minor) -> amounts.of(minor, claim.currency()))
        .text("loss from", Claim::defaulter)
        .column("member", Claim::member)
        .column("currency", Claim::currency)
        .field("defaulter", Claim::defaulter)
        .amount("share", Claim::share)
        .amount("recovered", Claim::recovered)
        .amount("written off", Claim::writtenOff);
  }

  public static Listing<Payable> payable(List<Payable> balances, Amounts amounts) {
    return Listing.of(balances, (one, minor) -> amounts.of(minor, one.currency()))
        .column("member", Payable::bank)
        .column("currency", Payable::currency)
        .amount("balance", Payable::balance)
        .amount("kept back", Payable::keptBack)
        .amount("unfunded", Payable::unfunded)
        .amount("payable", Payable::amount);
  }

  public static Listing<Defaulter> defaulters(List<Defaulter> banks) {
    return Listing.of(banks)
        .field("member", Defaulter::bank)
        .field("suspended", Defaulter::isSuspended)
        .field("short_on", Defaulter::days)
        .field("keeps_open", Defaulter::keptOpen)
        .field("debts", bank -> debts(bank.debts()));
  }

  private static Listing<Debt> debts(List<Debt> debts) {
    return Listing.of(debts)
        .field("currency", Debt::currency)
        .amountField("short", Debt::unshared)
        .amountField("unrecovered", Debt::unrecovered);
  }
}
