package io.tallystick.cards.settlement.statement;

import io.tallystick.base.Checks;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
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
      Comparator.comparing((Key key) -> key.first().kind())
          .thenComparing(key -> key.first().counterparty())
          .thenComparing(key -> key.first().reversal())
          .thenComparing(Key::isCredit)
          .thenComparing(key -> key.first().value());

  private final StatementHead head;
  private final String account;
  private final Map<Key, Entry> sums = new TreeMap<>(ORDER);

  /** An amount of 0 does not show its direction. */
  private record Key(Entry first, boolean isCredit) {}

  /** Sums for the position of a statement. */
  public EntrySums(StatementHead head) {
    this.head = head;
    this.account = head.account();
  }

  /** Adds a transfer that debited or credited the position, and returns it as an entry. */
  public Entry add(Settled settled) {
    Movement movement = settled.movement();
    boolean isCredit = movement.credit().equals(account);
    Checks.that(isCredit || movement.debit().equals(account), "a statement has its own transfers");
    Entry entry = Entry.of(settled, head, isCredit);
    sums.merge(new Key(entry, isCredit), entry, Entry::plus);
    return entry;
  }

  /** The entries, in a fixed order. */
  public List<Entry> entries() {
    return List.copyOf(sums.values());
  }
}
