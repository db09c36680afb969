package io.tallystick.fx.club.funding;

import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.table.Nostro;
import java.util.List;
import java.util.Optional;

/**
 * Explains a lack of {@link DeskCash} in a currency with several nostro accounts. An order draws on
 * one account, so the cash is that of the first, and the missing money may be in the others.
 *
 * @param what names the account and the amount
 */
public record MissingCash(String what, String remedy) {
  /**
   * Empty unless the currency has several accounts.
   *
   * @param amount with its currency
   */
  public static Optional<MissingCash> amongSeveral(
      BankTables banks, String currency, String amount) {
    List<String> accounts =
        banks.nostros().stream()
            .filter(one -> one.currency().equals(currency) && one.use() == Nostro.Use.FX)
            .map(Nostro::name)
            .toList();
    if (accounts.size() < 2) {
      return Optional.empty();
    }
    String remedy =
        "Pay-outs draw only on the first account in %s, and are shared while it holds less than the members' money. Transfer the money from the other accounts, and assign both entries to NETWORK, the credit first. The network pays in only what remains missing.";
    return Optional.of(
        new MissingCash(accounts.get(0) + " lacks " + amount, remedy.formatted(currency)));
  }
}
