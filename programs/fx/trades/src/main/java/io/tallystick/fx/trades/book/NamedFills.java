package io.tallystick.fx.trades.book;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.VenueReport.Form;
import io.tallystick.fx.trades.error.TradeError;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the fills that a drop copy busts or corrects. Fills may share an ExecID, and venues use it
 * again on later days. So all that the report states of its fill has to agree with exactly one
 * fill, or with one swap. Pure.
 */
final class NamedFills {
  private final TradeVersions versions;
  private final TradeMessage change;
  private final Delivery delivery;

  /**
   * @param change a bust, or one leg of a correction
   */
  NamedFills(TradeVersions versions, TradeMessage change) {
    this.versions = versions;
    this.change = change;
    this.delivery = change.delivery().orElseThrow();
  }

  /** One cancellation for each fill that the bust ends. */
  List<TradeMessage> bust() {
    List<Trade> fills = fills();
    List<BustedTerms> legs = delivery.busted();
    List<Trade> meant =
        legs.size() == 1 && !delivery.isOneLeg()
            ? wholeExecution(fills, legs.get(0))
            : legs.stream().map(leg -> onlyOne(agreeing(fills, leg::agreeWith))).toList();
    return meant.stream().map(this::cancellation).toList();
  }

  private TradeMessage cancellation(Trade fill) {
    return new TradeMessage(
        Action.CANCEL,
        change.bank(),
        LegReferences.bust(change.reference(), fill.id()),
        name(fill),
        change.content(),
        change.route());
  }

  /** The fills of a bust that is not marked as that of one leg, and does not state two. */
  private List<Trade> wholeExecution(List<Trade> fills, BustedTerms stated) {
    if (!areOneSwap(fills)) {
      Trade fill = onlyOne(agreeing(fills, stated::agreeWith));
      if (fill.hasForm(Form.SWAP) || fills.stream().anyMatch(one -> areLegs(fill, one))) {
        throw ambiguous(fills, "it names a leg of a swap, but is not marked with 442=2");
      }
      return List.of(fill);
    }
    // A swap has both sides, and the report of a whole swap has the terms of its near leg.
    List<Trade> agreeing = agreeing(fills, stated::agreeWithEitherSideOf);
    boolean describesSwap =
        fills.stream().anyMatch(NamedFills::cameInSwap)
            && fills.stream().noneMatch(one -> settlesBefore(one, agreeing.get(0)));
    if (agreeing.size() == 1 && !describesSwap) {
      throw ambiguous(fills, "it states one leg of a swap, but is not marked with 442=2");
    }
    return fills;
  }

  private static boolean settlesBefore(Trade one, Trade other) {
    return one.terms().valueDate().isBefore(other.terms().valueDate());
  }

  private static boolean areOneSwap(List<Trade> fills) {
    return fills.size() == 2 && areLegs(fills.get(0), fills.get(1));
  }

  /** Opposite fills are a swap only if their venue has said so. */
  private static boolean areLegs(Trade one, Trade other) {
    return one.isSwapWith(other)
        && Stream.of(one, other).anyMatch(leg -> cameInSwap(leg) || leg.hasForm(Form.LEG));
  }

  private static boolean cameInSwap(Trade leg) {
    return leg.hasForm(Form.SWAP) || LegReferences.isFar(leg.statedReference());
  }

  /** A bust may copy the first version, the standing one or the pending one. Never empty. */
  private List<Trade> agreeing(List<Trade> fills, Predicate<Trade> agrees) {
    List<Trade> agreeing =
        fills.stream()
            .filter(
                fill ->
                    Stream.of(fill, versions.current(fill.id()).trade(), versions.latest(fill.id()))
                        .anyMatch(agrees))
            .toList();
    if (agreeing.isEmpty()) {
      throw TradeError.CANCELLATION_DIFFERS.field(
          "replaces",
          change.replaces(),
          "its terms are not those of " + labels(fills) + ": ask the venue what stands");
    }
    return agreeing;
  }

  /** The amendment of the fill, under a reference that only its own copies share. */
  TradeMessage correction() {
    Trade stated = change.trade();
    Trade fill = onlyOne(corrected(fills(), stated));
    List<TradeReference> earlier = corrections(change.reference());
    int place = 0;
    while (place < earlier.size() && !isRepeatOf(earlier.get(place), fill)) {
      place++;
    }
    requireInOrder(fill, /* isRepeat= */ place < earlier.size());
    return new TradeMessage(
        Action.AMEND,
        change.bank(),
        LegReferences.furtherCorrection(change.reference(), place),
        name(fill),
        change.content(),
        change.route());
  }

  /** A correction may change any term of an only fill, but must not mistake one for another. */
  private List<Trade> corrected(List<Trade> fills, Trade stated) {
    if (fills.size() == 1 && delivery.report().form() == Form.FILL) {
      return fills;
    }
    boolean isDirectionEnough = fills.size() == 1 || areOneSwap(fills);
    List<Trade> meant =
        fills.stream()
            .filter(one -> one.paidCurrency().equals(stated.paidCurrency()))
            .filter(
                one ->
                    isDirectionEnough
                        || (one.counterparty().equals(stated.counterparty())
                            && one.terms().valueDate().equals(stated.terms().valueDate())))
            .toList();
    if (meant.isEmpty()) {
      throw ambiguous(fills, "no fill with this ExecID has its direction and other terms");
    }
    return meant;
  }

  private boolean isRepeatOf(TradeReference earlier, Trade fill) {
    Trade version = versions.get(earlier.trade()).trade();
    return first(version).equals(fill) && MatchKey.areEqual(version, change.trade());
  }

  /** Corrections may all name the fill itself, so an older one could undo a newer one. */
  private void requireInOrder(Trade fill, boolean isRepeat) {
    Trade latest = versions.latest(fill.id());
    if (!isRepeat
        && versions.current(fill.id()).change().kind() == ChangeState.Kind.CANCEL_REQUESTED) {
      throw superseded(latest, "has a cancellation that awaits the other bank");
    }
    if (latest.replaces().isEmpty() || MatchKey.areEqual(latest, change.trade())) {
      return;
    }
    Optional<Instant> last = latest.origin().report().flatMap(VenueReport::correctedAt);
    // Negative if this correction is the older one; 0 if the times do not tell.
    int order = delivery.report().correctedAt().flatMap(own -> last.map(own::compareTo)).orElse(0);
    boolean isInDoubt;
    if (isRepeat) {
      // If the corrections share an ExecID, it may be a return to earlier terms instead.
      isInDoubt =
          order >= 0
              && !delivery.report().isResent()
              && latest.execId().equals(delivery.report().ids().execId());
    } else {
      boolean namesLatest = hasNamedId(latest) && !hasNamedId(fill);
      boolean isReplay = delivery.report().resent() == VenueReport.Resent.REPLAYED;
      isInDoubt = !namesLatest && (order < 0 || (order == 0 && isReplay));
    }
    if (isInDoubt) {
      throw superseded(latest, "is a correction of this fill that may be the newer one");
    }
  }

  private TallystickException superseded(Trade latest, String why) {
    return TradeRefusals.repeatAmbiguous(
        "replaces",
        change.replaces(),
        latest.label() + ' ' + why + ": ask the venue what stands, and amend it from a file");
  }

  /** The venue's corrections that have one ExecID, trade date and side, oldest first. */
  private List<TradeReference> corrections(String reference) {
    List<TradeReference> found = new ArrayList<>();
    while (true) {
      String further = LegReferences.furtherCorrection(reference, found.size());
      Optional<TradeReference> use = ReferenceUses.of(versions, change, further).own();
      if (use.isEmpty()) {
        return found;
      }
      found.add(use.get());
    }
  }

  /** The first versions of the venue's trades that have, or once had, the ExecID. Never empty. */
  private List<Trade> fills() {
    LocalDate tradeDate = delivery.tradeDate().orElseThrow();
    VenueIds named = new VenueIds(change.replaces(), "", "");
    Stream<Trade> captured =
        versions.of(Execution.Kind.EXEC_ID_ALONE.of(change.bank(), named)).stream()
            // A flagged copy on a standby session may have come before the venue's own report.
            .filter(
                one ->
                    delivery.isVenueOf(one.origin().report())
                        || (one.isResent() && change.cancelled().equals(Optional.of(Legs.of(one)))))
            .filter(this::hasNamedId);
    // A correction that changed no terms has left only its reference.
    Stream<Trade> corrected =
        Stream.of(Side.values())
            .map(side -> LegReferences.correction(change.replaces(), tradeDate, side))
            .flatMap(reference -> corrections(reference).stream())
            .map(use -> versions.get(use.trade()).trade());
    List<Trade> fills =
        Stream.concat(captured, corrected)
            .filter(
                one ->
                    delivery
                        .pair()
                        .map(
                            pair ->
                                pair.has(one.paidCurrency()) && pair.has(one.receivedCurrency()))
                        .orElse(true))
            .filter(one -> one.terms().tradeDate().equals(tradeDate) && !delivery.isOtherProduct())
            .map(this::first)
            .distinct()
            .toList();
    if (fills.isEmpty()) {
      throw TradeRefusals.notFound(
          "replaces",
          change.replaces(),
          "when it arrived, %s had no fill of this venue with this ExecID, product and pair, and the trade date %s"
              .formatted(change.bank(), tradeDate));
    }
    return fills;
  }

  private boolean hasNamedId(Trade version) {
    return (version.execId() + ' ')
        .startsWith(new VenueIds(change.replaces(), "", "").execId() + ' ');
  }

  private Trade first(Trade version) {
    Trade first = version;
    while (first.replaces().isPresent()) {
      first = versions.get(first.replaces().get()).trade();
    }
    return first;
  }

  private Trade onlyOne(List<Trade> fills) {
    if (fills.size() > 1) {
      throw ambiguous(fills, "several fills have this ExecID");
    }
    return fills.get(0);
  }

  /** With its number, so that it names this trade alone. */
  private static String name(Trade trade) {
    return trade.statedReference() + ReferenceUses.SEPARATOR + TradeReference.of(trade).number();
  }

  private static String labels(List<Trade> fills) {
    return fills.stream().map(Trade::label).collect(Collectors.joining(" or "));
  }

  private TallystickException ambiguous(List<Trade> fills, String why) {
    return TradeError.REFERENCE_AMBIGUOUS.field(
        "replaces", change.replaces(), why + ": amend or cancel " + labels(fills) + " from a file");
  }
}
