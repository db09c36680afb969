package io.tallystick.fx.club.funding;

import io.tallystick.client.Attempts;
import io.tallystick.client.Balances;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.fx.club.event.FundsCorrected;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The desk's own record of the funds received and not paid out: {@link Accounts#nostro} less {@link
 * Accounts#overdraft}. It equals the members' money, and is the cash of a currency that has no row
 * in {@code nostros}. Not thread-safe.
 */
public final class RecordedFunds {
  private final Ledger ledger;
  private final Ids ids = new Ids();

  /** By currency; spares a request for each pay-in of a statement. */
  private final Map<String, Boolean> overdrawn = new HashMap<>();

  public RecordedFunds(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Minor units, without what is on hold; negative after an overdraft. */
  long available(String currency) {
    return ledger.balances(accounts(currency), Ledger.NOW).values().stream()
        .mapToLong(Balances::available)
        .sum();
  }

  /** Rows that precede a debit of the funds: what they lack becomes an overdraft. */
  List<Posting> drawing(String currency, long amount, String key) {
    long lacking = amount - Math.max(0, ledger.balance(Accounts.nostro(currency)).available());
    if (lacking <= 0) {
      return List.of();
    }
    ledger.open(List.of(Accounts.overdraft(currency)));
    overdrawn.put(currency, true);
    return List.of(
        Posting.of(ids.of("overdrawn/" + key), Code.NOSTRO, overdraft(currency, lacking)));
  }

  /** Rows that follow a credit of the funds, and repay at most the overdraft from it. */
  List<Posting> repaying(String currency, long amount, String key) {
    Movement back = overdraft(currency, amount).back();
    return overdrawn.computeIfAbsent(currency, any -> ledger.balance(back.credit()).net() < 0)
        ? List.of(Posting.of(ids.of("overdraft-repaid/" + key), Code.NOSTRO, back).asProbe())
        : List.of();
  }

  /** Minor units by which the record exceeds the members' money; negative if it is below. */
  public long excess(String currency, Collection<String> members) {
    List<String> record = accounts(currency);
    List<String> names = new ArrayList<>(record);
    members.forEach(member -> names.addAll(Accounts.money(member, currency)));
    Map<String, Balances> all = ledger.balances(names, Ledger.NOW);
    return names.stream()
        .mapToLong(name -> (record.contains(name) ? 1 : -1) * all.get(name).net())
        .sum();
  }

  /** Books the {@link #excess} away. */
  public void correct(String currency, Collection<String> members, String who) {
    // Numbered before the balances are read, so that two operators correct it once.
    int number =
        Attempts.firstUsable(
            one ->
                ledger.find(FundsCorrected.id(currency, one)).isPresent()
                    || ledger.isRefused(FundsCorrected.id(currency, one)));
    long excess = excess(currency, members);
    if (excess == 0) {
      return;
    }
    Movement in = Accounts.received(currency, Math.abs(excess));
    List<Posting> rows =
        new ArrayList<>(drawing(currency, excess, FundsCorrected.key(currency, number)));
    rows.add(new FundsCorrected(who).posting(number, excess > 0 ? in.back() : in));
    RowResult result = ChainResult.of(ledger.submit(Ops.chain(rows)).join()).result();
    if (!result.isSettled()) {
      throw Refusals.error("correction", result);
    }
  }

  private static List<String> accounts(String currency) {
    return List.of(Accounts.nostro(currency), Accounts.overdraft(currency).name());
  }

  private static Movement overdraft(String currency, long amount) {
    return new Movement(
        Accounts.overdraft(currency).name(), Accounts.nostro(currency), amount, currency);
  }
}
