package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.event.route.NumberLost;
import io.tallystick.cards.scheme.event.route.OwedDropped;
import io.tallystick.cards.scheme.event.route.OwedEnded;
import io.tallystick.cards.scheme.event.route.OwedSetAside;
import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The advices and reversals that issuers are owed. {@link OwedLimits} bound it. Not thread-safe.
 */
public final class OwedMessages implements Projection.State {
  /** Beyond it the oldest are forgotten, and their later messages travel on a link again. */
  private static final int SET_ASIDE_MAX = 40_000;

  private final Map<Id, Owed> byId = new LinkedHashMap<>();
  private final Map<RouteKey, SetAside> setAside = new LinkedHashMap<>();

  /**
   * An authorisation whose messages go into the issuer's file, from a time in nanoseconds since
   * 1970.
   */
  public record SetAside(String issuer, long networkId, OwedSetAside cause, long sinceNs) {}

  /**
   * @param sinceNs nanoseconds since 1970
   */
  public record Owed(MessageOwed message, long sinceNs, boolean isNumberLost) {
    public Instant since() {
      return Instant.ofEpochSecond(0, sinceNs);
    }
  }

  /**
   * What one issuer is owed.
   *
   * @param largestAcquirer the acquirer with the most of these messages
   */
  public record Backlog(int count, Instant oldest, String largestAcquirer) {}

  /** Reads nothing yet. */
  public static Projection<OwedMessages> of(Ledger ledger) {
    return new Projection<>(
        ledger,
        Projection.Definition.of(
            "owed-messages-2",
            Feed.ofAccount(RouteAccounts.OWED),
            OwedMessages::new,
            KryoFormat.of(OwedMessages.class)));
  }

  @Override
  public void apply(Settled row) {
    MessageOwed.read(row)
        .ifPresent(
            message -> byId.putIfAbsent(message.id(), new Owed(message, row.timestampNs(), false)));
    NumberLost.read(row)
        .ifPresent(
            lost ->
                byId.computeIfPresent(
                    lost.owed(), (id, owed) -> new Owed(owed.message(), owed.sinceNs(), true)));
    OwedSetAside.read(row).ifPresent(cause -> putAside(cause, row.timestampNs()));
    OwedEnded.read(row).ifPresent(ended -> byId.remove(ended.owed()));
    OwedDropped.read(row)
        .ifPresent(
            dropped ->
                byId.values().removeIf(owed -> dropped.includes(owed.message(), owed.sinceNs())));
  }

  private void putAside(OwedSetAside cause, long timeNs) {
    Owed owed = byId.get(cause.owed());
    if (owed == null) {
      return;
    }
    RouteKey key = owed.message().key();
    setAside.putIfAbsent(
        key, new SetAside(owed.message().issuer(), key.networkId(), cause, timeNs));
    if (setAside.size() > SET_ASIDE_MAX) {
      setAside.remove(setAside.keySet().iterator().next());
    }
  }

  /** Oldest first. An authorisation stays here after its messages have ended. */
  public Map<RouteKey, SetAside> setAside() {
    return Collections.unmodifiableMap(setAside);
  }

  /** Oldest first. */
  public List<Owed> all() {
    return List.copyOf(byId.values());
  }

  /** By issuer; only of those that are owed something. */
  public Map<String, Backlog> backlogs() {
    return byId.values().stream()
        .collect(
            Collectors.groupingBy(
                owed -> owed.message().issuer(),
                TreeMap::new,
                Collectors.collectingAndThen(Collectors.toList(), OwedMessages::backlog)));
  }

  private static Backlog backlog(List<Owed> oldestFirst) {
    Map<String, Integer> byAcquirer = new TreeMap<>();
    oldestFirst.forEach(owed -> byAcquirer.merge(owed.message().key().acquirer(), 1, Integer::sum));
    return new Backlog(
        oldestFirst.size(),
        Instant.ofEpochSecond(0, oldestFirst.get(0).sinceNs()),
        Collections.max(byAcquirer.entrySet(), Map.Entry.comparingByValue()).getKey());
  }
}
