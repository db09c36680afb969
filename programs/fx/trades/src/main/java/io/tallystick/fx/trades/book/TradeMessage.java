package io.tallystick.fx.trades.book;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A row of a file, an MT300 or a FIX report, independent of its format.
 *
 * @param bank the sender, whose trades alone it can name
 * @param reference the bank's reference of this message
 * @param replaces any earlier reference of the trade; empty for a new one
 */
public record TradeMessage(
    Action action, String bank, String reference, String replaces, Content content, Route route) {
  /** What a message states. */
  sealed interface Content {}

  /**
   * @param objection the refusal of a field that changes the meaning of the trade. It applies
   *     unless the message repeats one that the desk has taken: an acknowledgement stays valid,
   *     even if it was given by a release that ignored the field
   */
  record Stated(Trade trade, Optional<TallystickException> objection, SettlementTerms settlement)
      implements Content {}

  /**
   * @param legs the currencies and amounts that a cancellation states, if its format has them
   */
  record Cancelled(Optional<Legs> legs) implements Content {}

  /** How a message arrived, which decides how its repeats are recognised. */
  sealed interface Route permits Local, Reusing, Delivery {}

  /** Routes on which each message has a reference of its own. */
  enum Local implements Route {
    FILE,
    /** An operator's amendment, which is refused once its trade has a match. */
    FOR_UNMATCHED
  }

  /** From a file whose format allows the reference of an earlier message on the same trade. */
  record Reusing(String source) implements Route {}

  public TradeMessage {
    Checks.that(
        content instanceof Cancelled == (action == Action.CANCEL),
        "only a cancellation states no trade");
  }

  /** The capture of a new trade. */
  public static TradeMessage of(Trade trade) {
    return of(Action.NEW, trade.reference(), "", trade);
  }

  /** A message of the trade's party. */
  public static TradeMessage of(Action action, String reference, String replaces, Trade trade) {
    Content content = new Stated(trade, Optional.empty(), SettlementTerms.UNSTATED);
    return new TradeMessage(action, trade.party(), reference, replaces, content, Local.FILE);
  }

  public static TradeMessage cancellation(String bank, String reference, String replaces) {
    Content content = new Cancelled(Optional.empty());
    return new TradeMessage(Action.CANCEL, bank, reference, replaces, content, Local.FILE);
  }

  /**
   * Reads a message to which its fields may have raised an objection. If it cannot be read at all,
   * the objection is the likely cause, and is thrown instead.
   */
  public static TradeMessage read(
      Supplier<TradeMessage> reader, Optional<TallystickException> objection) {
    try {
      TradeMessage message = reader.get();
      return objection.map(message::objecting).orElse(message);
    } catch (TallystickException unreadable) {
      throw objection.orElse(unreadable);
    }
  }

  /** Fails for a cancellation: any trade can be cancelled. */
  public TradeMessage objecting(TallystickException refusal) {
    Content objected = new Stated(trade(), Optional.of(refusal), settlement());
    return new TradeMessage(action, bank, reference, replaces, objected, route);
  }

  /** The same message with settlement terms. A cancellation has none. */
  public TradeMessage stating(SettlementTerms terms) {
    return withEachLeg(leg -> new Stated(leg.trade, leg.objection, terms));
  }

  /** The same message, whose trade is stored with the system in which it settles. */
  public TradeMessage settledIn(SettlementSystem system) {
    return withEachLeg(
        leg -> new Stated(leg.trade.settledIn(system), leg.objection, leg.settlement));
  }

  private TradeMessage withEachLeg(UnaryOperator<Stated> change) {
    if (!(content instanceof Stated stated)) {
      return this;
    }
    TradeMessage near =
        new TradeMessage(action, bank, reference, replaces, change.apply(stated), route);
    return isSwap() ? near.withFarLeg(legs().get(1).withEachLeg(change)) : near;
  }

  public SettlementTerms settlement() {
    return content instanceof Stated stated ? stated.settlement : SettlementTerms.UNSTATED;
  }

  /** The same cancellation with the legs that it states. */
  public TradeMessage cancelling(Legs legs) {
    Content withLegs = new Cancelled(Optional.of(legs));
    return new TradeMessage(action, bank, reference, replaces, withLegs, route);
  }

  /** The same message in a format that lets it use a reference again. */
  public TradeMessage reusingReference(String source) {
    return via(new Reusing(source));
  }

  /** The same message as a FIX report. */
  public TradeMessage delivered(Delivery how) {
    return via(how);
  }

  /** The same report, of a trade that is older than the desk's connection to its venue. */
  public TradeMessage late() {
    return via(delivery().orElseThrow().late());
  }

  /** This report as the near leg of a swap. The two legs are applied together or not at all. */
  public TradeMessage withFarLeg(TradeMessage far) {
    return via(delivery().orElseThrow().withFarLeg(Optional.of(far)));
  }

  public boolean isSwap() {
    return delivery().flatMap(Delivery::farLeg).isPresent();
  }

  /** The near and the far leg of a swap; otherwise this message alone. */
  public List<TradeMessage> legs() {
    if (!isSwap()) {
      return List.of(this);
    }
    Delivery how = delivery().orElseThrow();
    return List.of(via(how.withFarLeg(Optional.empty())), how.farLeg().orElseThrow());
  }

  TradeMessage via(Route other) {
    return new TradeMessage(action, bank, reference, replaces, content, other);
  }

  public boolean isNew() {
    return action == Action.NEW;
  }

  /** Empty for a cancellation. */
  public Optional<Trade> stated() {
    return content instanceof Stated stated ? Optional.of(stated.trade) : Optional.empty();
  }

  /** The trade of a message that is no cancellation. */
  public Trade trade() {
    return stated().orElseThrow();
  }

  public Optional<TallystickException> objection() {
    return content instanceof Stated stated ? stated.objection : Optional.empty();
  }

  /** Called once the message is known not to be a repeat. */
  public void requireNoObjection() {
    if (objection().isPresent()) {
      throw objection().get();
    }
  }

  public Optional<Legs> cancelled() {
    return content instanceof Cancelled cancelled ? cancelled.legs : Optional.empty();
  }

  /** Empty unless it came by FIX. */
  public Optional<Delivery> delivery() {
    return route instanceof Delivery delivery ? Optional.of(delivery) : Optional.empty();
  }

  boolean mayReuseReference() {
    return route instanceof Reusing;
  }

  /**
   * A digest of its file and its place in it, in hex digits, or empty. Among equal messages with a
   * reused reference, it identifies the one that is read again.
   */
  String source() {
    return route instanceof Reusing reusing ? reusing.source : "";
  }

  /** Whether an earlier message came from the same venue. Files count as one venue. */
  boolean isFromVenueOf(TradeReference earlier) {
    return delivery()
        .map(how -> how.isVenueOf(earlier.report()))
        .orElse(earlier.report().isEmpty());
  }

  /** The id that follows from its reference. */
  public TradeId id() {
    return TradeId.ofReference(bank, reference);
  }
}
