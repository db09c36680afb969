package io.tallystick.program.ledger;

import io.tallystick.protocol.Id;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Transfers of one kind whose keys count from 1 without gaps, such as {@code mark/7}. They are
 * looked up by id, since a search would scan the ledger's newest records. Not thread-safe.
 */
public final class NumberedTransfers {
  private static final int REMEMBERED_MAX = 64;

  private final IntFunction<Optional<Settled>> lookup;

  /** Cache by number; settled transfers never change. */
  private final Map<Integer, Settled> remembered = new HashMap<>();

  /** The newest one found. All lower numbers are settled, too. */
  private Numbered newest = new Numbered(0, null);

  /**
   * A transfer with its number.
   *
   * @param number from 1
   * @param transfer null for number 0, before the first one
   */
  public record Numbered(int number, Settled transfer) {}

  /**
   * Transfers of a ledger.
   *
   * @param ids returns the id for a number; called on the caller's thread
   */
  public NumberedTransfers(LedgerLookups ledger, IntFunction<Id> ids) {
    this(number -> ledger.find(ids.apply(number)));
  }

  private NumberedTransfers(IntFunction<Optional<Settled>> lookup) {
    this.lookup = lookup;
  }

  /** The same for numbers that card acceptors may take too; see {@link AcceptorCodes}. */
  public static NumberedTransfers ofAnyCode(LedgerLookups ledger, IntFunction<Id> ids) {
    return new NumberedTransfers(number -> ledger.findAnyCode(ids.apply(number)));
  }

  /** The transfer with a number. */
  public Optional<Settled> find(int number) {
    Settled known = remembered.get(number);
    if (known != null) {
      return Optional.of(known);
    }
    Optional<Settled> found = lookup.apply(number);
    found.ifPresent(settled -> remember(number, settled));
    return found;
  }

  private void remember(int number, Settled settled) {
    if (remembered.size() == REMEMBERED_MAX) {
      remembered.clear();
    }
    remembered.put(number, settled);
    if (number > newest.number()) {
      newest = new Numbered(number, settled);
    }
  }

  /** The newest transfer; number 0 if there is none. */
  public Numbered last() {
    return lastAt(Long.MAX_VALUE);
  }

  /**
   * The newest transfer settled by a given time; number 0 if there is none.
   *
   * @param timestampNs nanoseconds since 1970
   */
  public Numbered lastAt(long timestampNs) {
    Numbered low = new Numbered(0, null);
    int high = newest.number();
    if (high == 0 || newest.transfer().timestampNs() <= timestampNs) {
      low = newest;
      high = Integer.MAX_VALUE;
    }
    // The step doubles until a number is missing or too late. From then on it halves the range.
    for (int step = 1; high - low.number() > 1; step *= 2) {
      int next = low.number() + (high == Integer.MAX_VALUE ? step : (high - low.number()) / 2);
      Optional<Settled> found = find(next).filter(one -> one.timestampNs() <= timestampNs);
      if (found.isPresent()) {
        low = new Numbered(next, found.get());
      } else {
        high = next;
      }
    }
    return low;
  }
}
