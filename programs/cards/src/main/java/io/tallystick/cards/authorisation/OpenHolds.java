package io.tallystick.cards.authorisation;

import io.tallystick.cards.scheme.card.AcquirerTag;
import io.tallystick.cards.scheme.card.CardHistories;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The number of each acquirer's open holds. There may be millions, so it keeps only counts by time
 * of expiry, which is rounded up by at most 1/32 of a hold's duration.
 */
final class OpenHolds implements Projection.State {
  private static final int STEPS = 64;

  /** By second of expiry, then by {@link AcquirerTag}. */
  private final NavigableMap<Long, Map<Integer, Long>> counts = new TreeMap<>();

  /** Its feed has each hold and each post or void, with the hold's expiry and tag as user data. */
  static Projection<OpenHolds> of(Ledger ledger) {
    return new Projection<>(
        ledger,
        Projection.Definition.of(
            "open-holds-1", OpenHolds::feed, OpenHolds::new, KryoFormat.of(OpenHolds.class)));
  }

  private static Feed.Progress feed(Ledger ledger, long fromNs, long toNs, Consumer<Settled> each) {
    List<Settled> part = new ArrayList<>();
    Feed.Progress progress =
        Feed.ofCodes(Code.HOLD)
            .notBefore(() -> CardHistories.reachNs(Instant.ofEpochSecond(0, toNs)))
            .read(
                ledger,
                fromNs,
                toNs,
                row -> {
                  part.add(row);
                  if (part.size() == Ledger.ROWS_MAX) {
                    pass(ledger, part, each);
                    part.clear();
                  }
                });
    pass(ledger, part, each);
    return progress;
  }

  private static void pass(Ledger ledger, List<Settled> rows, Consumer<Settled> each) {
    List<PublicId> ended =
        rows.stream().map(Settled::phase).filter(Phase::endsHold).map(Phase::hold).toList();
    Iterator<Optional<Settled>> holds = ledger.findAllStored(ended).iterator();
    for (Settled row : rows) {
      (row.phase().endsHold() ? holds.next() : Optional.of(row))
          .filter(hold -> hold.phase().type() == Phase.Type.HOLD)
          .map(hold -> new UserData(Id.ZERO, expirySecond(hold), AcquirerTag.of(hold)))
          .map(data -> row.with(data, ""))
          .ifPresent(each);
    }
  }

  private static long expirySecond(Settled hold) {
    int seconds = hold.phase().timeoutSeconds();
    long step = Math.max(1, Integer.highestOneBit(seconds) * 2L / STEPS);
    return ((hold.time().getEpochSecond() + seconds) / step + 1) * step;
  }

  @Override
  public void apply(Settled row) {
    add(row.data().data64(), row.data().data32(), row.phase().endsHold() ? -1 : 1);
    counts.headMap(row.time().getEpochSecond(), true).clear();
  }

  private void add(long expirySecond, int tag, long count) {
    counts.computeIfAbsent(expirySecond, any -> new HashMap<>()).merge(tag, count, Long::sum);
  }

  /** By {@link AcquirerTag}. */
  Map<Integer, Long> at(Instant time) {
    Map<Integer, Long> open = new HashMap<>();
    for (Map<Integer, Long> expiring : counts.tailMap(time.getEpochSecond(), false).values()) {
      expiring.forEach((tag, count) -> open.merge(tag, count, Long::sum));
    }
    return open;
  }
}
