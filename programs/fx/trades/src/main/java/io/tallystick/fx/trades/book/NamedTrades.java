package io.tallystick.fx.trades.book;

import io.tallystick.fx.trades.error.TradeError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the trade that a change names: that of the sender's venue, or else the bank's only other
 * trade with the reference. Pure.
 */
final class NamedTrades {
  private static final String FIRST = ReferenceUses.SEPARATOR + "1";

  private final TradeVersions versions;

  NamedTrades(TradeVersions versions) {
    this.versions = versions;
  }

  /**
   * The message that {@link TradeMessage#replaces} names. Fails with {@code reference_ambiguous}.
   *
   * @param copies earlier messages that equal this one. A repeat concerns their trade, even if
   *     another one has got the same reference since
   */
  Optional<TradeReference> find(TradeMessage message, List<TradeReference> copies) {
    if (message.replaces().isEmpty()) {
      return Optional.empty();
    }
    ReferenceUses uses = ReferenceUses.of(versions, message, message.replaces());
    return copies.stream()
        .filter(copy -> uses.own().isEmpty() || message.isFromVenueOf(copy))
        .flatMap(copy -> uses.others().stream().filter(use -> current(use).equals(current(copy))))
        .findFirst()
        .or(uses::own)
        .or(() -> byNumber(message))
        .or(() -> onlyOne(message, uses.others()));
  }

  /** {@code 1001~1} and {@code 1001~2} name one trade each, whoever sends them. */
  private Optional<TradeReference> byNumber(TradeMessage message) {
    String name = message.replaces();
    if (name.lastIndexOf(ReferenceUses.SEPARATOR) <= 0) {
      return Optional.empty();
    }
    return name.endsWith(FIRST)
        ? versions.message(
            TradeId.ofReference(message.bank(), name.substring(0, name.length() - FIRST.length())))
        : versions
            .message(TradeId.ofReference(message.bank(), name))
            .filter(use -> use.number() > 1);
  }

  private Optional<TradeReference> onlyOne(TradeMessage message, List<TradeReference> uses) {
    Map<TradeId, TradeReference> byTrade = new LinkedHashMap<>();
    uses.forEach(use -> byTrade.putIfAbsent(current(use), use));
    List<TradeReference> left = List.copyOf(byTrade.values());
    left = narrowed(left, use -> message.cancelled().map(legs -> hasLegs(use, legs)).orElse(true));
    // A trade without a venue may be the sender's own, captured by an earlier release.
    left = narrowed(left, use -> use.report().isEmpty());
    if (left.size() > 1) {
      throw TradeError.REFERENCE_AMBIGUOUS.field(
          "replaces",
          message.replaces(),
          "several venues have reported a trade with this reference: name "
              + left.stream()
                  .map(
                      use ->
                          "%s%c%d (%s)"
                              .formatted(
                                  message.replaces(),
                                  ReferenceUses.SEPARATOR,
                                  use.number(),
                                  use.report().orElseThrow().venue()))
                  .collect(Collectors.joining(" or ")));
    }
    return left.stream().findFirst();
  }

  private static List<TradeReference> narrowed(
      List<TradeReference> uses, Predicate<TradeReference> isPreferred) {
    List<TradeReference> preferred = uses.stream().filter(isPreferred).toList();
    return preferred.isEmpty() ? uses : preferred;
  }

  /**
   * Refuses a FIX change that has found only another venue's trade, and contradicts it. Its own
   * venue's trade of that reference may have been refused, or be on its way.
   */
  void requireNoContradiction(TradeMessage message, TradeReference named) {
    Optional<String> differing =
        byNumber(message).isPresent() ? Optional.empty() : contradiction(message, named);
    if (differing.isPresent()) {
      throw TradeError.REFERENCE_AMBIGUOUS.field(
          "replaces",
          message.replaces(),
          "only the venue %s has a trade with this reference, with another %s: if it is meant, name %s%c%d"
              .formatted(
                  named.report().orElseThrow().venue(),
                  differing.get(),
                  message.replaces(),
                  ReferenceUses.SEPARATOR,
                  named.number()));
    }
  }

  /** What a change states differently from the trade that it has found. */
  private Optional<String> contradiction(TradeMessage message, TradeReference named) {
    Delivery delivery = message.delivery().orElseThrow();
    if (delivery.isOtherProduct()) {
      return Optional.of("product");
    }
    if (message.cancelled().isPresent()) {
      return Optional.empty();
    }
    Trade known = versions.get(named.trade()).trade();
    Optional<Trade> amended = message.stated();
    if (amended
        .map(one -> one.terms().pair())
        .or(delivery::pair)
        .filter(one -> !one.has(known.paidCurrency()) || !one.has(known.receivedCurrency()))
        .isPresent()) {
      return Optional.of("pair");
    }
    List<Trade> both = List.of(known, versions.current(named.trade()).trade());
    if (amended
        .filter(
            one ->
                both.stream()
                    .noneMatch(version -> version.counterparty().equals(one.counterparty())))
        .isPresent()) {
      return Optional.of("counterparty");
    }
    String execId = delivery.report().ids().execId();
    return both.stream().anyMatch(one -> !VenueIds.differ(execId, one.execId()))
        ? Optional.empty()
        : Optional.of("ExecID");
  }

  /** A cancellation may copy the version that it names, the standing one or the pending one. */
  boolean hasLegs(TradeReference named, Legs legs) {
    TradeId standing = current(named);
    return Stream.concat(
            Stream.of(named.trade(), standing),
            versions.get(standing).change().replacement().stream())
        .anyMatch(version -> Legs.of(versions.get(version).trade()).equals(legs));
  }

  private TradeId current(TradeReference use) {
    return versions.current(use.trade()).id();
  }
}
