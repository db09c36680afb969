package io.tallystick.fx.trades.tables;

import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;

/**
 * Rows that change limits, in two stages. {@link LimitsRequested} describes the change and is
 * approved. A step then moves the amounts, so that an approval never depends on a step number that
 * is taken by then.
 */
final class LimitRows {
  /** Most changes in one request, so that it fits into a chain that can be approved. */
  static final int CHANGES_MAX = 600;

  private LimitRows() {}

  /**
   * The transfers that change short limits.
   *
   * @param attempt from 0; a refusal burns the ids of an attempt
   */
  static List<Posting> move(List<LimitChange> changes, long after, int attempt) {
    Ids ids = new Ids();
    List<Posting> rows = new ArrayList<>();
    for (LimitChange change : changes.stream().filter(one -> !one.isAggregate()).toList()) {
      String currency = change.currency();
      String line = Accounts.line(change.member(), currency);
      String balance = Accounts.balance(change.member(), currency);
      long more = change.to() - change.from();
      rows.add(
          Posting.of(
              ids.of("limit/" + change.member() + '/' + currency + '/' + after + '/' + attempt),
              Code.LIMIT,
              more > 0
                  ? new Movement(line, balance, more, currency)
                  : new Movement(balance, line, -more, currency)));
    }
    return rows;
  }
}
