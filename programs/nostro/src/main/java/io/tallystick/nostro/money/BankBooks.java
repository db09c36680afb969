package io.tallystick.nostro.money;

import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KeptTransfers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The projections of one program's settlement banks. A process has one instance, which outlives
 * changes of the tables. Thread-safe.
 */
public final class BankBooks {
  /** Finished entries and orders stay in memory this long. */
  public static final Duration KEPT = Duration.ofDays(45);

  private final Map<String, Object> byName = new HashMap<>();

  /** Empty before the first use: commands are set up before they connect. */
  private Optional<Ledger> ledger = Optional.empty();

  /** The one instance of a reader, which must not depend on the tables. */
  public <T> T shared(Ledger from, Class<T> type, Supplier<T> create) {
    return type.cast(named(from, type.getName(), create));
  }

  /** The transfers of a feed; see {@link KeptTransfers#KeptTransfers}. */
  public KeptTransfers kept(Ledger from, String name, Feed feed) {
    return kept(from, name, feed, all -> all);
  }

  public KeptTransfers kept(
      Ledger from, String name, Feed feed, UnaryOperator<List<Settled>> recent) {
    return (KeptTransfers) named(from, name, () -> new KeptTransfers(from, name, feed, recent));
  }

  private synchronized Object named(Ledger from, String name, Supplier<?> create) {
    if (ledger.filter(from::equals).isEmpty()) {
      // Another connection may lead to another ledger.
      ledger = Optional.of(from);
      byName.clear();
    }
    // Not computeIfAbsent: a reader may ask for another while it is created.
    if (!byName.containsKey(name)) {
      byName.put(name, create.get());
    }
    return byName.get(name);
  }
}
