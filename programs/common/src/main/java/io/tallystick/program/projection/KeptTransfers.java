package io.tallystick.program.projection;

import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The projection whose state is its transfers. Use it for the few records that a long search finds,
 * such as manual pay-ins among all pay-ins. Thread-safe.
 */
public final class KeptTransfers {
  private final Projection<Rows> projection;

  private record Rows(List<Settled> all, UnaryOperator<List<Settled>> kept)
      implements Projection.State {
    @Override
    public void apply(Settled transfer) {
      all.add(transfer);
    }

    @Override
    public void shorten(long cursorNs) {
      List<Settled> rest = List.copyOf(kept.apply(all));
      all.clear();
      all.addAll(rest);
    }
  }

  /**
   * Reads nothing yet.
   *
   * @param name see {@link Projection.Definition#name}
   */
  public KeptTransfers(Ledger ledger, String name, Feed feed) {
    this(ledger, name, feed, all -> all);
  }

  /**
   * The same for a reader that can do without old transfers.
   *
   * @param kept selects those that stay, before each snapshot
   */
  public KeptTransfers(Ledger ledger, String name, Feed feed, UnaryOperator<List<Settled>> kept) {
    this.projection =
        new Projection<>(
            ledger,
            Projection.Definition.of(
                name,
                feed,
                () -> new Rows(new ArrayList<>(), kept),
                KryoFormat.ofTransfers(rows -> rows.all().stream())));
  }

  /** The transfers of a period, oldest first. Times are inclusive, in nanoseconds since 1970. */
  public synchronized List<Settled> between(long fromNs, long toNs) {
    List<Settled> all = projection.catchUp(toNs).all();
    projection.saveIfDue();
    int from = all.size();
    while (from > 0 && all.get(from - 1).timestampNs() >= fromNs) {
      from--;
    }
    return all.subList(from, all.size()).stream()
        .takeWhile(transfer -> transfer.timestampNs() <= toNs)
        .toList();
  }
}
