package io.tallystick.fx.tables;

import io.tallystick.fx.currency.Scales;
import io.tallystick.fx.ledger.Accounts;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.ledger.Ids;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;

/**
 * Rows that change limits, in two stages. Transfers of 0 describe the change in their notes and are
 * approved. A step then moves the amounts, so that an approval never depends on a step number that
 * is taken by then.
 */
final class LimitRows {
  /** Most changes in one request, so that it fits into a chain that can be approved. */
  static final int CHANGES_MAX = 600;

  private static final int OF_NOTE = 12;

  private LimitRows() {}

  /**
   * The request that is approved.
   *
   * @param after the last step that changed limits: it distinguishes equal changes made later
   */
  static List<Posting> order(List<LimitChange> changes, long after, Scales scales) {
    Ids ids = new Ids();
    List<String> notes = new ArrayList<>();
    for (int from = 0; from < changes.size(); from += OF_NOTE) {
      notes.add(
          String.join(
              "; ",
              changes.subList(from, Math.min(changes.size(), from + OF_NOTE)).stream()
                  .map(change -> change.text(scales))
                  .toList()));
    }
    String version = KeyedIds.hex(ids.digest(String.join("\n", notes)));
    String key = "limits/" + after + '/' + version + '/';
    List<Posting> rows = new ArrayList<>();
    for (String note : notes) {
      rows.add(Posting.of(ids.of(key + rows.size()), Code.LIMIT, Accounts.none()).with(note));
    }
    rows.add(Posting.of(ids.of("control/" + key), Code.LIMIT, Ops.approval(Accounts.TURNED)));
    return Ops.chain(rows);
  }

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
