package io.tallystick.cards.statement;

import io.tallystick.base.Checks;
import io.tallystick.cards.file.RecordNote;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.statement.Entry.Dates;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Aggregates the transfers of a position to entries. Memory grows only with the number of
 * counterparties.
 */
public final class EntrySums {
  private static final Comparator<Key> ORDER =
      Comparator.comparing(Key::kind)
          .thenComparing(Key::counterparty)
          .thenComparing(Key::reversal)
          .thenComparing(Key::credit)
          .thenComparing(key -> key.dates().value());

  private final StatementHead head;
  private final String account;
  private final Map<Key, long[]> sums = new TreeMap<>(ORDER);

  private record Key(
      String kind, String counterparty, boolean reversal, boolean credit, Dates dates) {}

  /** Sums for the position of a statement. */
  public EntrySums(StatementHead head) {
    this.head = head;
    this.account = Accounts.position(head.member(), head.currency());
  }

  /** Adds a transfer that debited or credited the position. */
  public void add(Settled settled) {
    Movement movement = settled.movement();
    boolean credit = movement.credit().equals(account);
    Checks.that(credit || movement.debit().equals(account), "a statement has its own transfers");
    Key key =
        new Key(
            Code.name(settled.code()),
            counterparty(credit ? movement.debit() : movement.credit()),
            RecordNote.isReversal(settled.note()),
            credit,
            dates(settled));
    long[] sum = sums.computeIfAbsent(key, added -> new long[2]);
    sum[0]++;
    sum[1] += credit ? movement.amount() : -movement.amount();
  }

  /** The entries, in a fixed order. */
  public List<Entry> entries() {
    return sums.entrySet().stream()
        .map(
            sum ->
                new Entry(
                    sum.getKey().kind(),
                    sum.getKey().counterparty(),
                    sum.getKey().reversal(),
                    sum.getKey().dates(),
                    sum.getValue()[0],
                    sum.getValue()[1]))
        .toList();
  }

  /**
   * The value date of payments is the day on which they move; that of sales and fees, the day on
   * which their window settles.
   */
  private Dates dates(Settled settled) {
    if (settled.code() == Code.SETTLEMENT || settled.code() == Code.COVERED_DEBT) {
      LocalDate moved = head.day(settled.time());
      return new Dates(moved, moved);
    }
    return new Dates(head.day(head.to()), head.settlementDay());
  }

  /** The member of another position; a member's own settlement account is not a counterparty. */
  static String counterparty(String other) {
    String[] parts = other.split(":");
    return parts[0].equals("pos") ? parts[1] : "";
  }
}
