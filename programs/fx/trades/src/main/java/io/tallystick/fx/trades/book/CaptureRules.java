package io.tallystick.fx.trades.book;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Execution.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether the message of a new trade is one, or a copy of a trade that the desk has. Pure.
 *
 * <p>References, ExecIDs and TradeIDs hold within a venue. Reports of two venues are the same trade
 * only if one of them is flagged as resent, whichever arrives first.
 */
public final class CaptureRules {
  private final TradeVersions versions;

  public CaptureRules(TradeVersions versions) {
    this.versions = versions;
  }

  /** What a message comes to. */
  public sealed interface Decision {
    /** The trade that the sender's result shows. */
    TradeId reported();
  }

  /** A new trade, which still has to pass the checks of one. */
  public record Fresh(Trade trade, List<ExecutionClaim> claims) implements Decision {
    @Override
    public TradeId reported() {
      return trade.id();
    }
  }

  /** A copy that adds a reference, by which its venue can later name the trade. */
  public record Alias(TradeReference reference) implements Decision {
    @Override
    public TradeId reported() {
      return reference.trade();
    }
  }

  /** A copy of which nothing has to be recorded. */
  public record Repeat(TradeId reported) implements Decision {}

  /** Fails with {@code trade_id_conflict}, {@code repeat_ambiguous} or the message's objection. */
  public Decision decide(TradeMessage message) {
    if (message.delivery().isEmpty()) {
      return decideRow(message.trade());
    }
    try {
      return decideReport(message, message.delivery().get());
    } catch (TallystickException refusal) {
      // A field that was misread is the likely cause of a conflict.
      throw refusal.kind() == ErrorKind.CONFLICT ? message.objection().orElse(refusal) : refusal;
    }
  }

  /** In a file, only its id makes a trade a copy: the id of a trade, or a reference of one. */
  private Decision decideRow(Trade stated) {
    Optional<TradeView> known = versions.find(stated.id());
    if (known.isPresent() && !known.get().trade().isRestatedBy(stated)) {
      throw TradeRefusals.idConflict(stated.id());
    }
    return known
        .map(TradeView::trade)
        .or(() -> versions.message(stated.id()).flatMap(earlier -> restated(earlier, stated)))
        .<Decision>map(original -> new Repeat(original.id()))
        .orElseGet(() -> new Fresh(stated, List.of()));
  }

  private Decision decideReport(TradeMessage message, Delivery delivery) {
    ReferenceUses uses = ReferenceUses.of(versions, message, message.reference());
    Trade stated =
        message.trade().stored(message.reference(), delivery.report().numbered(uses.free()));
    if (uses.own().isPresent()) {
      return new Repeat(
          restated(uses.own().get(), stated)
              .orElseThrow(() -> TradeRefusals.idConflict(message.id()))
              .id());
    }
    for (TradeReference use : uses.others()) {
      Optional<Trade> known = restated(use, stated);
      if (known.isPresent() && use.report().isEmpty()) {
        return new Repeat(use.trade());
      }
      if (known.isPresent() && (stated.isResent() || known.get().isResent())) {
        return alias(stated, known.get());
      }
    }
    Optional<Trade> original =
        byFill(stated, delivery)
            .or(() -> byDealId(stated, delivery))
            .or(() -> byExecId(stated, delivery));
    if (original.isPresent()) {
      return alias(stated, original.get());
    }
    requireNoDoubt(stated, delivery);
    requireOneFormOfSwap(stated, delivery);
    requireNoOverlap(stated, delivery);
    return new Fresh(stated, versions.claimsOf(stated));
  }

  /** A fill is known by its venue, ExecID and terms, so a copy of it needs no flag. */
  private Optional<Trade> byFill(Trade stated, Delivery delivery) {
    Optional<Trade> original =
        Stream.concat(sharing(Kind.EXEC_ID, stated).stream(), sharingFill(stated).stream())
            .filter(
                known -> delivery.isVenueOf(known.origin().report()) && mayBeOneFill(stated, known))
            // A venue may repeat a corrected fill under its first ExecID.
            .flatMap(known -> Stream.of(known, versions.latest(known.id())))
            .filter(known -> MatchKey.areEqual(stated.tradedOn(known.terms().tradeDate()), known))
            .findFirst();
    if (original.isEmpty()) {
      return original;
    }
    Trade known = original.get();
    // The reference of a drop copy covers its secondary ExecID, which is not stored otherwise.
    boolean hasOtherReference =
        stated.isDropCopy()
            && known.isDropCopy()
            && known.replaces().isEmpty()
            && !stated.statedReference().equals(known.statedReference());
    if (hasOtherReference || isContradicted(stated, known) || !MatchKey.areEqual(stated, known)) {
      throw ambiguous(
          stated,
          known,
          "has the same ExecID and amounts, but another trade date or other ids: if this is another fill, capture it from a file");
    }
    return original;
  }

  /** Whether two reports, of which one or both are drop copies, have the same ExecID. */
  static boolean mayBeOneFill(Trade one, Trade other) {
    return (one.isDropCopy() || other.isDropCopy())
        && Kind.EXEC_ID_ALONE.of(one).equals(Kind.EXEC_ID_ALONE.of(other))
        && !VenueIds.differ(one.execId(), other.execId());
  }

  /** The trades that share a report's ExecID, if the report or the trade is a drop copy. */
  private List<Trade> sharingFill(Trade stated) {
    Kind kind = stated.isDropCopy() ? Kind.EXEC_ID_ALONE : Kind.DROP_COPY;
    return stated.execId().isEmpty() ? List.of() : versions.of(kind.of(stated));
  }

  /** A TradeID names one deal, so within its venue a copy needs no flag. */
  private Optional<Trade> byDealId(Trade stated, Delivery delivery) {
    Optional<Trade> original =
        original(
            Kind.DEAL_ID,
            stated,
            delivery,
            one -> !one.venueIds().isOtherAllocation(stated.venueIds()));
    if (original.isEmpty()) {
      return original;
    }
    Trade known = original.get();
    if (isContradicted(stated, known)
        || !known.venueIds().allocation().equals(stated.venueIds().allocation())) {
      throw ambiguous(
          stated,
          known,
          "has the same TradeID and terms, but its other ids differ: repeat them all in a copy, or give another trade its own TradeID");
    }
    // The venue may be rebooking the deal.
    if (!stated.isResent() && versions.current(known.id()).state() == TradeState.CANCELLED) {
      throw ambiguous(
          stated,
          known,
          "has the same TradeID and terms, and was cancelled: flag a copy with 97=Y, or give another trade its own TradeID");
    }
    return original;
  }

  /**
   * Equal allocations may share an ExecID without naming their accounts, so a copy needs a flag.
   */
  private Optional<Trade> byExecId(Trade stated, Delivery delivery) {
    Optional<Trade> original = original(Kind.EXEC_ID, stated, delivery, one -> true);
    if (original.isEmpty()) {
      return original;
    }
    Trade known = original.get();
    if (!stated.isResent() && delivery.isVenueOf(known.origin().report())) {
      throw TradeRefusals.repeatAmbiguous(
          "exec_id",
          stated.execId(),
          known.label()
              + " has the same ExecID and terms: flag a copy with 97=Y, or give another trade its own ExecID");
    }
    if (isContradicted(stated, known)) {
      throw ambiguous(
          stated,
          known,
          "has the same ExecID and terms, but its other ids differ: repeat them all in a copy, or give another trade its own ExecID");
    }
    return original;
  }

  /**
   * The venue's own trade of an execution, or else another venue's if one of the two is flagged.
   */
  private Optional<Trade> original(
      Kind kind, Trade stated, Delivery delivery, Predicate<Trade> isCandidate) {
    List<Trade> same = sharing(kind, stated).stream().filter(isCandidate).toList();
    return Stream.concat(
            same.stream().filter(one -> delivery.isVenueOf(one.origin().report())),
            same.stream()
                .filter(
                    one -> (stated.isResent() || one.isResent()) && !isContradicted(stated, one)))
        .findFirst();
  }

  private List<Trade> sharing(Kind id, Trade stated) {
    return id.includes(stated) ? versions.of(id.of(stated)) : List.of();
  }

  private static boolean isContradicted(Trade stated, Trade known) {
    return stated.venueIds().contradict(known.venueIds())
        || stated.references().hasOtherUti(known.references());
  }

  private static TallystickException ambiguous(Trade stated, Trade known, String remedy) {
    return TradeRefusals.repeatAmbiguous(
        "trade_id", stated.statedReference(), known.label() + ' ' + remedy);
  }

  private void requireNoDoubt(Trade stated, Delivery delivery) {
    Execution like = (delivery.isSuspect() ? Kind.TERMS : Kind.RESENT_TERMS).of(stated);
    for (Trade known : versions.of(like)) {
      Optional<CopyDoubt> doubt = CopyDoubt.between(stated, delivery, known);
      if (doubt.isPresent()) {
        throw TradeRefusals.repeatAmbiguous(
            "trade_id", stated.statedReference(), doubt.get().remedy(known));
      }
    }
  }

  /** A leg may state the amount that the desk has computed for its swap, and round it otherwise. */
  private void requireOneFormOfSwap(Trade stated, Delivery delivery) {
    Kind otherForm = Kind.WHOLE_SWAP.includes(stated) ? Kind.SINGLE_LEG : Kind.WHOLE_SWAP;
    if (!Kind.WHOLE_SWAP.includes(stated) && !Kind.SINGLE_LEG.includes(stated)) {
      return;
    }
    for (Trade known : versions.of(otherForm.of(stated))) {
      if (delivery.isVenueOf(known.origin().report())
          && (stated.paidAmount() == known.paidAmount()
              || stated.receivedAmount() == known.receivedAmount())) {
        throw TradeRefusals.repeatAmbiguous(
            "trade_id", stated.statedReference(), CopyDoubt.SWAP_AND_ITS_LEGS.remedy(known));
      }
    }
  }

  /**
   * Trades of one deal may differ in their amounts, but none may contain or correct another that is
   * open or has settled.
   */
  private void requireNoOverlap(Trade stated, Delivery delivery) {
    List<Trade> parts = new ArrayList<>(sharing(Kind.PARTS, stated));
    // Of a drop copy and a trade capture report, only one may have the TradeID.
    MatchKey deal = MatchKey.of(stated).withoutAmounts();
    sharingFill(stated).stream()
        .filter(one -> MatchKey.of(one).withoutAmounts().equals(deal))
        .forEach(parts::add);
    for (Trade known : parts) {
      if (!delivery.isVenueOf(known.origin().report())
          || versions.get(known.id()).state().endedUnsettled()
          || MatchKey.areEqual(stated, known)) {
        continue;
      }
      if (stated.venueIds().isPartOrBlockOf(known.venueIds())) {
        throw ambiguous(
            stated,
            known,
            "is of the same deal, and only one of the two is an allocation: report either the block or its allocations, and cancel the other first");
      }
      if (!isContradicted(stated, known)
          && (stated.paidAmount() == known.paidAmount()
              || stated.receivedAmount() == known.receivedAmount())) {
        throw ambiguous(
            stated,
            known,
            "has the same ids and amount at another rate: correct it with 487=2, or give another trade its own ExecID");
      }
    }
  }

  /** The trade of an earlier message with the same reference, unless the report contradicts it. */
  private Optional<Trade> restated(TradeReference earlier, Trade stated) {
    return Optional.of(versions.get(earlier.trade()).trade())
        .filter(known -> earlier.isRestatedBy(stated, known))
        .filter(known -> !known.references().hasOtherUti(stated.references()))
        .filter(known -> !References.differ(known.execId(), stated.execId()))
        .filter(known -> !References.differ(known.venueIds().dealId(), stated.venueIds().dealId()));
  }

  private static Alias alias(Trade stated, Trade original) {
    return new Alias(
        new TradeReference(
            stated.id(), Action.DUPLICATE, original.id(), "", stated.origin().report()));
  }
}
