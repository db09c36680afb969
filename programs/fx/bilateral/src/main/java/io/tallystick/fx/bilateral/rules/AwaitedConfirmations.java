package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.AffirmedSides;
import io.tallystick.fx.trades.book.ChangeState;
import io.tallystick.fx.trades.book.MatchKey;
import io.tallystick.fx.trades.book.NearMiss;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeReference;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The affirmed trades for which the counterparty's own confirmation may still arrive, as of one
 * state of the book. That confirmation is tied to the affirmed side, so that one trade of the
 * counterparty never confirms two of ours. Pure.
 *
 * <p>A message with equal terms becomes a reference of the side. A differing confirmation waits
 * unmatched, and ends in favour of the side once it is corrected, cancelled or dropped. Either way,
 * later messages that name it reach the side.
 */
public final class AwaitedConfirmations {
  private final TradeBook book;
  private final String ownBank;

  /** By the last version of the counterparty's side, oldest first. */
  private final Map<TradeId, Affirmed> affirmed = new LinkedHashMap<>();

  private final Set<MatchKey> terms = new HashSet<>();

  /** The counterparty's side of a trade in which an affirmation has a part. */
  private final class Affirmed {
    final TradeView side;
    final List<Trade> versions = new ArrayList<>();
    boolean isStated;
    boolean isRetracted;

    Affirmed(TradeView side) {
      this.side = side;
    }

    boolean isAwaited() {
      return !isStated
          || (isRetracted
              && side.state() == TradeState.MATCHED
              && side.change().kind() != ChangeState.Kind.AMEND_REQUESTED);
    }

    Optional<TradeView> ours() {
      return side.match().flatMap(AwaitedConfirmations.this::view);
    }

    /** Our amendment that waits for the counterparty. */
    Optional<Trade> amendment() {
      return ours()
          .filter(ours -> ours.change().isRequested())
          .flatMap(ours -> ours.change().replacement())
          .flatMap(book::find);
    }

    boolean isAmendedTo(Trade stated) {
      return amendment().filter(ours -> MatchKey.areMirrored(ours, stated)).isPresent();
    }

    Optional<Trade> version(Trade stated) {
      Stream<Trade> earlier = isStated ? Stream.empty() : versions.stream();
      return Stream.concat(Stream.of(side.trade()), earlier)
          .filter(version -> MatchKey.areEqual(version, stated))
          .findFirst();
    }
  }

  public AwaitedConfirmations(TradeBook book, String ownBank) {
    this.book = book;
    this.ownBank = ownBank;
    List<Trade> theirs =
        Stream.of(TradeState.MATCHED, TradeState.SETTLED, TradeState.CANCELLED)
            .flatMap(book.amendments()::affirmedOrReplaced)
            .filter(side -> !side.party().equals(ownBank))
            .toList();
    Stream.concat(
            theirs.stream().map(Trade::id).filter(AffirmedSides::isAffirmed),
            book.amendments().references().stream()
                .filter(reference -> AffirmedSides.isAffirmed(reference.id()))
                .map(TradeReference::trade))
        .map(this::last)
        .filter(side -> side.match().isPresent())
        .forEach(side -> affirmed.putIfAbsent(side.id(), new Affirmed(side)));
    if (!affirmed.isEmpty()) {
      Stream<Trade> latest =
          affirmed.values().stream()
              .map(one -> one.side.trade())
              .filter(side -> !side.party().equals(ownBank));
      Stream.concat(theirs.stream(), latest).forEach(this::addVersion);
      book.amendments().references().forEach(this::addReference);
    }
    for (Affirmed one : affirmed.values()) {
      one.amendment().ifPresent(ours -> terms.add(MatchKey.of(ours).mirrored()));
    }
  }

  private void addVersion(Trade version) {
    Affirmed one = affirmed.get(last(version.id()).id());
    if (one == null) {
      return;
    }
    TradeView view = book.get(version.id());
    boolean isDropped =
        view.match().isEmpty()
            && view.change()
                .successor()
                .flatMap(book::find)
                .filter(next -> MatchKey.areEqual(next, version))
                .isEmpty();
    if (!isDropped) {
      one.versions.add(version);
      one.isStated |= !AffirmedSides.isAffirmed(version.id());
      terms.add(MatchKey.of(version));
    }
  }

  private void addReference(TradeReference reference) {
    Affirmed one = affirmed.get(last(reference.trade()).id());
    if (one != null && !AffirmedSides.isAffirmed(reference.id())) {
      one.isStated = true;
      one.isRetracted =
          reference.action() == Action.CANCEL && reference.trade().equals(one.side.id());
    }
  }

  private TradeView last(TradeId version) {
    TradeView view = book.get(version);
    for (Optional<TradeView> next = Optional.of(view);
        next.isPresent();
        next = view.change().successor().flatMap(this::view)) {
      view = next.get();
    }
    return view;
  }

  private Optional<TradeView> view(TradeId id) {
    return book.state(id).map(any -> book.get(id));
  }

  /** Whether a message states the terms of an affirmed trade, whether awaited or not. */
  public boolean concerns(TradeMessage message) {
    return message.objection().isEmpty()
        && message.delivery().isEmpty()
        && message.stated().map(MatchKey::of).filter(terms::contains).isPresent();
  }

  /** Turns a late confirmation into a message on its affirmed side. Returns any other as it is. */
  public TradeMessage recognise(TradeMessage message) {
    if (!message.isNew()
        || book.state(message.id()).isPresent()
        || book.amendments().reference(message.id()).isPresent()) {
      return message;
    }
    Trade stated = message.trade();
    String reference = message.reference();
    Optional<Affirmed> awaited = awaiting(stated).findFirst();
    if (awaited.isEmpty()) {
      return message;
    }
    TradeView side = awaited.get().side;
    Optional<Trade> same = awaited.get().version(stated);
    if (same.isPresent() && !side.change().isRequested()) {
      return TradeMessage.of(Action.DUPLICATE, reference, same.get().reference(), stated);
    }
    return TradeMessage.of(Action.AMEND, reference, side.trade().reference(), stated);
  }

  /** The affirmed side whose terms a corrected confirmation states. */
  public Optional<TradeId> sideOf(Trade corrected) {
    return awaiting(corrected)
        .filter(one -> !one.side.state().endedUnsettled())
        .map(one -> one.side.id())
        .findFirst();
  }

  private Stream<Affirmed> awaiting(Trade stated) {
    return affirmed.values().stream()
        .filter(Affirmed::isAwaited)
        .filter(one -> one.version(stated).isPresent() || one.isAmendedTo(stated))
        .filter(
            one ->
                one.ours()
                    .filter(ours -> ours.trade().references().hasOtherUti(stated.references()))
                    .isEmpty());
  }

  /** Our sides of the open trades. */
  public List<Trade> ours() {
    return affirmed.values().stream()
        .filter(one -> one.isAwaited() && one.side.state() == TradeState.MATCHED)
        .flatMap(one -> one.ours().stream())
        .map(TradeView::trade)
        .toList();
  }

  /** Pairs our sides with the unmatched confirmations that differ in one field, each once. */
  public List<NearMiss> differing() {
    Set<TradeId> taken = new HashSet<>();
    List<NearMiss> misses = new ArrayList<>();
    for (NearMiss miss : NearMiss.between(ours(), book.allegedTo(ownBank))) {
      if (book.find(miss.ours()).orElseThrow().counterparty().equals(miss.theirs().bank())
          && !taken.contains(miss.ours())
          && taken.add(miss.theirs())) {
        taken.add(miss.ours());
        misses.add(miss);
      }
    }
    return misses;
  }

  /**
   * The side for which an unmatched confirmation probably stands. That side takes over its
   * references when either bank ends it, so that the counterparty's cancellation holds the trade.
   */
  public Optional<TradeId> sideMeantBy(TradeView confirmation) {
    if (confirmation.state() != TradeState.ALLEGED || confirmation.change().isPending()) {
      return Optional.empty();
    }
    return sideReissuedBy(confirmation)
        .map(TradeView::id)
        .or(() -> sideDifferingFrom(confirmation.id()))
        .or(() -> sideWithNearestAmount(confirmation.trade()));
  }

  /** The counterparties whose unmatched confirmations may stand for a side. */
  public Set<String> counterparties() {
    return Stream.concat(
            ours().stream().map(Trade::counterparty),
            book.amendments().requestsTo(ownBank).stream()
                .map(request -> request.theirs().id().bank()))
        .collect(Collectors.toSet());
  }

  /**
   * A wrong amount at the right rate differs in two fields. Such a guess must not confirm a change
   * of ours.
   */
  private Optional<TradeId> sideWithNearestAmount(Trade theirs) {
    return ours().stream()
        .filter(ours -> isEqualButForAmounts(ours, theirs))
        .filter(ours -> !book.get(ours.id()).change().isRequested())
        .min(
            Comparator.comparingLong(ours -> Math.abs(ours.paidAmount() - theirs.receivedAmount())))
        .flatMap(ours -> book.get(ours.id()).match());
  }

  /** Whether an unmatched confirmation is so like our trade that it may mean it. */
  public static boolean mayMean(Trade theirs, Trade ours) {
    return isEqualButForAmounts(ours, theirs)
        || (ours.counterparty().equals(theirs.party())
            && !NearMiss.between(List.of(ours), List.of(theirs)).isEmpty());
  }

  private static boolean isEqualButForAmounts(Trade ours, Trade theirs) {
    return ours.counterparty().equals(theirs.party())
        && ours.paidCurrency().equals(theirs.receivedCurrency())
        && ours.receivedCurrency().equals(theirs.paidCurrency())
        && ours.terms().tradeDate().equals(theirs.terms().tradeDate())
        && ours.terms().valueDate().equals(theirs.terms().valueDate())
        && !ours.references().hasOtherUti(theirs.references());
  }

  private Optional<TradeId> sideDifferingFrom(TradeId confirmation) {
    return differing().stream()
        .filter(miss -> miss.theirs().equals(confirmation))
        .findFirst()
        .flatMap(miss -> book.get(miss.ours()).match());
  }

  /** The unmatched confirmation whose terms our amendment of an affirmed side has taken. */
  public Optional<TradeId> confirmationOfAmendment(TradeId side) {
    return Optional.ofNullable(affirmed.get(side))
        .filter(Affirmed::isAwaited)
        .flatMap(one -> book.allegedTo(ownBank).stream().filter(one::isAmendedTo).findFirst())
        .map(Trade::id);
  }

  /** The unmatched confirmation of our terms, if the counterparty has cancelled its side. */
  public Optional<Trade> reissueOf(TradeView side, Trade ours) {
    return book.allegedTo(ownBank).stream()
        .filter(one -> isCancelling(side) && MatchKey.canMatch(ours, one))
        .findFirst();
  }

  /** The side that its bank has cancelled alone, and whose terms an unmatched confirmation has. */
  public Optional<TradeView> sideReissuedBy(TradeView confirmation) {
    if (confirmation.state() != TradeState.ALLEGED || confirmation.change().isPending()) {
      return Optional.empty();
    }
    Stream<TradeView> overridden =
        affirmed.values().stream()
            .filter(one -> one.isRetracted && one.isAwaited())
            .map(one -> one.side);
    Stream<TradeView> requested =
        book.amendments().requestsTo(ownBank).stream()
            .map(request -> book.get(request.theirs().id()))
            .filter(AwaitedConfirmations::isCancelling);
    return Stream.concat(overridden, requested)
        .filter(
            side ->
                MatchKey.canMatch(
                    book.get(side.match().orElseThrow()).trade(), confirmation.trade()))
        .findFirst();
  }

  private static boolean isCancelling(TradeView side) {
    return side.change().kind() == ChangeState.Kind.CANCEL_REQUESTED;
  }
}
