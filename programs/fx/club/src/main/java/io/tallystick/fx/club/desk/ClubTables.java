package io.tallystick.fx.club.desk;

import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.event.LimitsRequested;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.fx.trades.tables.LimitChange;
import io.tallystick.fx.trades.tables.NewTables;
import io.tallystick.fx.trades.tables.TablePolicy;
import java.util.ArrayList;
import java.util.List;

/**
 * A club's limits: aggregate ones in the tables, and short limits as credit lines on the ledger.
 */
record ClubTables(PositionReader balances) implements TablePolicy {
  /** The first ones need no approval, since they allow nothing without short limits. */
  @Override
  public List<LimitChange> aggregateLimits(NewTables fresh) {
    return fresh
        .inForce()
        .filter(before -> before.ownBank().isEmpty())
        .map(before -> LimitChange.ofAggregates(before.members(), balances.tables().members()))
        .orElse(List.of());
  }

  @Override
  public String aggregateName() {
    return LimitsRequested.AGGREGATE;
  }

  @Override
  public boolean needsRows(TradeView trade) {
    return !trade.state().isEnd();
  }

  @Override
  public List<LimitChange> shortLimits() {
    Positions positions = balances.available();
    List<LimitChange> lines = between(positions, balances.tables());
    lines.forEach(change -> checkUse(change, positions));
    return lines;
  }

  /** Short limits that differ, by member and currency. */
  private static List<LimitChange> between(Positions positions, DeskTables tables) {
    List<LimitChange> changes = new ArrayList<>();
    for (Member member : tables.members().values()) {
      var lines = positions.of(member.id()).limits().shortByCurrency();
      for (String currency : tables.instalments().keySet().stream().sorted().toList()) {
        long from = lines.getOrDefault(currency, 0L);
        long to = member.limits().shortByCurrency().getOrDefault(currency, 0L);
        if (from != to) {
          changes.add(new LimitChange(member.id(), currency, from, to));
        }
      }
    }
    return changes;
  }

  private void checkUse(LimitChange change, Positions positions) {
    long balance = positions.of(change.member()).balance(change.currency());
    // A debt is part of the short position, but uses no limit.
    String debt = Accounts.debt(change.member(), change.currency());
    if (balance + change.to() < 0
        && balance + change.to() < balances.ledger().balance(debt).net()) {
      throw DeskError.LIMIT_IN_USE.field(
          "short_limit",
          change.member() + " " + change.currency(),
          "the bank is short by %s and has to pay in first, or be suspended"
              .formatted(balances.text(change.currency(), -balance)));
    }
  }
}
