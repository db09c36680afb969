package io.tallystick.fx.trades.book;

import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.error.TradeError;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what an amendment, a cancellation or a duplicate does. Pure.
 *
 * <p>Every message that is applied takes an id, so a repeat is recognised and never undoes a later
 * message. Ids are those of the sending bank: it cannot name another bank's trade.
 */
public final class ChangeRules {
  /** Of the hash that distinguishes messages with the same reference. */
  private static final int SUFFIX_DIGITS = 12;

  private final TradeVersions versions;
  private final NamedTrades names;

  public ChangeRules(TradeVersions versions) {
    this.versions = versions;
    this.names = new NamedTrades(versions);
  }

  /**
   * How a change that is no repeat is stored.
   *
   * @param reference the message's own, with a suffix if an earlier message has it
   */
  private record Stored(TradeId id, String reference, Optional<VenueReport> report) {
    Stored(TradeMessage message, String reference, Optional<VenueReport> report) {
      this(TradeId.ofReference(message.bank(), reference), reference, report);
    }
  }

  /**
   * Fails with the refusal of the message. A replacement still has to pass the checks of a new
   * trade.
   */
  public Change decide(TradeMessage message) {
    if (message.action() == Action.DUPLICATE) {
      return duplicate(message);
    }
    return message.delivery().isPresent() ? decideReport(message) : decideRow(message);
  }

  private Change decideRow(TradeMessage message) {
    Optional<TradeReference> before = versions.message(message.id());
    TradeReference named = named(message, before.stream());
    TradeView standing = versions.current(named.trade());
    String reference = message.reference();
    if (before.isPresent() && isReused(message, before.get(), standing)) {
      reference += '.' + TradeId.hash(content(message), SUFFIX_DIGITS);
      before = versions.message(TradeId.ofReference(message.bank(), reference));
    }
    if (before.isPresent()) {
      return repeat(message, before.get(), standing);
    }
    requireLegs(message, named);
    return apply(message, new Stored(message, reference, Optional.empty()), standing);
  }

  private Change decideReport(TradeMessage message) {
    Delivery delivery = message.delivery().orElseThrow();
    ReferenceUses uses = ReferenceUses.of(versions, message, message.reference());
    TradeReference named =
        named(message, Stream.concat(uses.own().stream(), uses.others().stream()));
    TradeView standing = versions.current(named.trade());
    Optional<TradeReference> before =
        uses.own()
            .or(
                () ->
                    uses.others().stream()
                        .filter(use -> isEqual(message, use) && isOf(use, standing))
                        .findFirst());
    if (before.isPresent()) {
      return repeat(message, before.get(), standing);
    }
    // Engines put placeholders into a cancellation, so its legs count only against another venue.
    if (named.report().isPresent() && !message.isFromVenueOf(named)) {
      requireLegs(message, named);
      names.requireNoContradiction(message, named);
    }
    if (delivery.report().resent() == VenueReport.Resent.REPLAYED
        && message.action() == Action.AMEND) {
      requireNotSuperseded(message, named, standing);
    }
    String reference = ReferenceUses.numbered(message.reference(), uses.free());
    return apply(
        message,
        new Stored(message, reference, Optional.of(delivery.report().numbered(uses.free()))),
        standing);
  }

  private Change apply(TradeMessage message, Stored stored, TradeView standing) {
    return message.action() == Action.CANCEL
        ? cancel(message, stored, standing)
        : amend(message, stored, standing);
  }

  /**
   * @param earlier the messages that have this one's own reference
   */
  private TradeReference named(TradeMessage message, Stream<TradeReference> earlier) {
    return names
        .find(message, earlier.filter(one -> isEqual(message, one)).toList())
        .orElseThrow(
            () ->
                TradeRefusals.notFound(
                    "replaces",
                    message.replaces(),
                    message.bank()
                        + " has no trade with this reference: use the trade's first reference. Send the trade as new only if the desk has never accepted it"));
  }

  private void requireLegs(TradeMessage message, TradeReference named) {
    if (message.cancelled().filter(legs -> !names.hasLegs(named, legs)).isPresent()) {
      throw TradeError.CANCELLATION_DIFFERS.field(
          "replaces",
          message.replaces(),
          "its currencies and amounts are not those of "
              + versions.current(named.trade()).trade().label()
              + ": check the reference, or state that trade's amounts");
    }
  }

  /** The replay of an amendment under a new reference must not undo a later one. */
  private void requireNotSuperseded(
      TradeMessage message, TradeReference named, TradeView standing) {
    Trade stated = message.trade();
    Stream<Trade> earlier =
        Stream.concat(
            Stream.of(versions.get(named.trade()).trade()),
            versions.of(Execution.Kind.TERMS.of(stated)).stream()
                .filter(one -> versions.current(one.id()).id().equals(standing.id())));
    if (!MatchKey.areEqual(stated, standing.trade())
        && !MatchKey.areEqual(stated, wanted(standing))
        && earlier.anyMatch(one -> MatchKey.areEqual(stated, one))) {
      throw TradeRefusals.repeatAmbiguous(
          "trade_id",
          message.reference(),
          "it is flagged as resent, and its terms were later superseded: if this one is not a copy, send it without the flag");
    }
  }

  private boolean isReused(TradeMessage message, TradeReference before, TradeView standing) {
    return message.mayReuseReference()
        && isOf(before, standing)
        && (message.reference().equals(message.replaces()) || !isEqual(message, before));
  }

  private boolean isOf(TradeReference reference, TradeView standing) {
    return versions.current(reference.trade()).id().equals(standing.id());
  }

  private boolean isEqual(TradeMessage message, TradeReference before) {
    return message.action() == before.action()
        && (message.action() == Action.CANCEL
            || MatchKey.areEqual(message.trade(), versions.get(before.trade()).trade()));
  }

  /** Part of stored ids: it must not change between releases. */
  private static String content(TradeMessage message) {
    if (message.action() == Action.CANCEL) {
      return "cancel";
    }
    Trade trade = message.trade();
    return Stream.of(
            trade.counterparty(),
            trade.paidCurrency(),
            trade.paidAmount(),
            trade.receivedCurrency(),
            trade.receivedAmount(),
            trade.terms().tradeDate(),
            trade.terms().valueDate(),
            trade.references().uti(),
            trade.references().brokerReference())
        .map(Object::toString)
        .collect(Collectors.joining("\n"));
  }

  private Change repeat(TradeMessage message, TradeReference before, TradeView standing) {
    if (!isEqual(message, before) || !isOf(before, standing)) {
      throw TradeRefusals.idConflict(message.id());
    }
    Trade wanted = wanted(standing);
    boolean isCancelling = standing.change().kind() == ChangeState.Kind.CANCEL_REQUESTED;
    boolean isInForce =
        message.action() == Action.CANCEL
            ? isCancelling
            : !isCancelling && MatchKey.areEqual(message.trade(), wanted);
    boolean isReused =
        !before.id().equals(message.id())
            || wanted.reference().startsWith(message.reference() + '.');
    if (!standing.state().isEnd()
        && !isInForce
        && isReused
        && message.mayReuseReference()
        && !message.source().equals(before.source())) {
      throw TradeRefusals.repeatAmbiguous(
          "trade_id",
          message.reference(),
          "an equal message was applied and later superseded: if this one is not a copy, send it with a new reference");
    }
    return Change.repeat(
        standing, message.action() == Action.CANCEL ? standing.id() : before.trade());
  }

  /** The version that the bank stated last: its held replacement, or else the standing trade. */
  private Trade wanted(TradeView standing) {
    return standing.change().replacement().map(versions::get).orElse(standing).trade();
  }

  private Change duplicate(TradeMessage message) {
    Optional<TradeReference> own = versions.message(message.id());
    TradeReference original =
        own.or(() -> names.find(message, List.of()))
            .orElseThrow(
                () ->
                    TradeRefusals.notFound(
                        "trade_id",
                        message.reference(),
                        "a duplicate captures nothing, and "
                            + message.bank()
                            + " has no trade with this reference: send it as new"));
    TradeView standing = versions.current(original.trade());
    TradeId same =
        Stream.of(wanted(standing), standing.trade(), versions.get(original.trade()).trade())
            .filter(trade -> MatchKey.areEqual(trade, message.trade()))
            .findFirst()
            .orElseThrow(
                () ->
                    TradeError.DUPLICATE_DIFFERS.field(
                        "trade_id",
                        message.reference(),
                        "its terms are not those of "
                            + standing.trade().label()
                            + ": send an amendment to change them"))
            .id();
    return own.isPresent()
        ? Change.repeat(standing, same)
        : Change.adding(
            standing,
            new TradeReference(message.id(), Action.DUPLICATE, same, "", Optional.empty()));
  }

  private Change cancel(TradeMessage message, Stored stored, TradeView standing) {

    TradeReference record = reference(message, stored, standing.id());
    if (standing.state() == TradeState.CANCELLED) {
      return Change.adding(standing, record);
    }
    requireOpen(standing);
    return Change.requesting(standing, record, ending(standing, Optional.empty()));
  }

  private Change amend(TradeMessage message, Stored stored, TradeView standing) {
    Trade stated = message.trade();
    Trade old = standing.trade();
    if (message.route() == TradeMessage.Local.FOR_UNMATCHED
        && standing.state() != TradeState.ALLEGED) {
      throw DeskError.TRADE_NOT_ALLEGED.error(
          old.label() + " is no longer unmatched: nothing was amended");
    }
    References inherited = inherited(stated.references(), old.references());
    // References decide between candidates, so they matter until the trade is matched.
    boolean isUnchanged =
        MatchKey.areEqual(stated, old)
            && (standing.state() != TradeState.ALLEGED || inherited.equals(old.references()));
    if (isUnchanged && !standing.state().endedUnsettled()) {
      return Change.requesting(
          standing, reference(message, stored, standing.id()), Optional.empty());
    }
    requireOpen(standing);
    Trade wanted = wanted(standing);
    if (standing.change().isRequested() && MatchKey.areEqual(stated, wanted)) {
      return Change.adding(standing, reference(message, stored, wanted.id()));
    }
    TradeId id = stored.id();
    Trade replacement =
        new Trade(
            id,
            stated.counterparty(),
            stated.side(),
            stated.terms(),
            inherited,
            Origin.of(id, stored.reference(), old.id().id(), message.source(), stored.report()));
    return Change.replacing(standing, replacement, ending(standing, Optional.of(replacement)));
  }

  private static References inherited(References stated, References old) {
    if (!stated.uti().isEmpty() && !old.uti().isEmpty() && !stated.hasUtiOf(old)) {
      throw TradeError.UTI_DIFFERS.field(
          "uti",
          stated.uti(),
          "an amendment keeps the UTI "
              + old.uti()
              + ": omit it, or cancel the trade and capture a new one");
    }
    return new References(
        old.uti().isEmpty() ? stated.uti() : old.uti(),
        stated.brokerReference().isEmpty() ? old.brokerReference() : stated.brokerReference());
  }

  /**
   * The end of the standing trade; empty if it waits for the other bank. A matched pair ends once
   * both banks have cancelled it, or both have amended it.
   *
   * @param ours the replacement; empty for a cancellation
   */
  private Optional<Change.Ending> ending(TradeView standing, Optional<Trade> ours) {
    if (standing.match().isEmpty()) {
      return Optional.of(new Change.Ending(ours.map(Trade::id).stream().toList(), false));
    }
    TradeView match = versions.get(standing.match().get());
    Optional<Trade> theirs = match.change().replacement().map(id -> versions.get(id).trade());
    boolean isAmended = keepsCounterparty(standing, ours);
    if (!match.change().isRequested() || isAmended != keepsCounterparty(match, theirs)) {
      return Optional.empty();
    }
    // A pair that was matched in spite of its UTIs stays matched.
    boolean areMatched =
        isAmended
            && (standing.trade().references().hasOtherUti(match.trade().references())
                ? MatchKey.areMirrored(ours.orElseThrow(), theirs.orElseThrow())
                : MatchKey.canMatch(ours.orElseThrow(), theirs.orElseThrow()));
    List<TradeId> successors =
        Stream.concat(ours.stream(), theirs.stream()).map(Trade::id).toList();
    return Optional.of(new Change.Ending(successors, areMatched));
  }

  /** To the other bank, a replacement with a third one is a cancellation. */
  private static boolean keepsCounterparty(TradeView old, Optional<Trade> replacement) {
    return replacement
        .filter(one -> one.counterparty().equals(old.trade().counterparty()))
        .isPresent();
  }

  private static TradeReference reference(TradeMessage message, Stored stored, TradeId trade) {
    return new TradeReference(
        stored.id(), message.action(), trade, message.source(), stored.report());
  }

  private static void requireOpen(TradeView standing) {
    if (standing.state().isEnd()) {
      throw TradeRefusals.ended(standing);
    }
  }
}
