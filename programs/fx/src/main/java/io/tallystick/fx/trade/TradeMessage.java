package io.tallystick.fx.trade;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A row of a file, an MT300 or a FIX report, independent of its format.
 *
 * @param bank the sender, whose trades alone it can name
 * @param reference the bank's reference of this message
 * @param replaces any earlier reference of the trade; empty for a new one
 * @param trade the stated trade; null for a cancellation
 * @param mayReuseReference whether the reference may be that of an earlier message on the same
 *     trade
 * @param source a digest of its file and its place in it, in hex digits, or empty. Among equal
 *     messages with a reused reference, it identifies the one that is read again
 * @param cancelled the currencies and amounts that a cancellation states, if its format has them
 * @param delivery empty unless it came by FIX
 * @param isForUnmatched whether an amendment is refused once its trade has a match
 * @param objection the refusal of a field that changes the meaning of {@code trade}. It applies
 *     unless the message repeats one that the desk has taken: an acknowledgement stays valid, even
 *     if it was given by a release that ignored the field
 */
public record TradeMessage(
    Action action,
    String bank,
    String reference,
    String replaces,
    Trade trade,
    boolean mayReuseReference,
    String source,
    Optional<Legs> cancelled,
    Optional<Delivery> delivery,
    boolean isForUnmatched,
    Optional<TallystickException> objection) {
  public TradeMessage {
    Checks.that(
        (trade == null) == (action == Action.CANCEL), "only a cancellation states no trade");
    Checks.that(trade == null || trade.party().equals(bank), "a bank states its own trades");
    Checks.that(cancelled.isEmpty() || trade == null, "only a cancellation states legs alone");
    Checks.that(objection.isEmpty() || trade != null, "any trade can be cancelled");
  }

  public TradeMessage(
      Action action,
      String bank,
      String reference,
      String replaces,
      Trade trade,
      boolean mayReuseReference,
      String source) {
    this(
        action,
        bank,
        reference,
        replaces,
        trade,
        mayReuseReference,
        source,
        Optional.empty(),
        Optional.empty(),
        false,
        Optional.empty());
  }

  /** The capture of a new trade. */
  public static TradeMessage of(Trade trade) {
    return new TradeMessage(Action.NEW, trade.party(), trade.reference(), "", trade, false, "");
  }

  /** The same message in a format that lets it use a reference again. */
  public TradeMessage reusingReference(String itsSource) {
    return new TradeMessage(
        action,
        bank,
        reference,
        replaces,
        trade,
        true,
        itsSource,
        cancelled,
        delivery,
        isForUnmatched,
        objection);
  }

  /** The same cancellation with the legs that it states. */
  public TradeMessage cancelling(Legs legs) {
    return new TradeMessage(
        action,
        bank,
        reference,
        replaces,
        trade,
        mayReuseReference,
        source,
        Optional.of(legs),
        delivery,
        isForUnmatched,
        objection);
  }

  /** The same message as a FIX report. */
  public TradeMessage delivered(Delivery how) {
    return new TradeMessage(
        action,
        bank,
        reference,
        replaces,
        trade,
        mayReuseReference,
        source,
        cancelled,
        Optional.of(how),
        isForUnmatched,
        objection);
  }

  /** Returns an amendment that never becomes a request to change a matched pair. */
  TradeMessage forUnmatched() {
    return new TradeMessage(
        action,
        bank,
        reference,
        replaces,
        trade,
        mayReuseReference,
        source,
        cancelled,
        delivery,
        true,
        objection);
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

  public TradeMessage objecting(TallystickException refusal) {
    return new TradeMessage(
        action,
        bank,
        reference,
        replaces,
        trade,
        mayReuseReference,
        source,
        cancelled,
        delivery,
        isForUnmatched,
        Optional.of(refusal));
  }

  /** Called once the message is known not to be a repeat. */
  public void requireNoObjection() {
    if (objection.isPresent()) {
      throw objection.get();
    }
  }

  /** Whether an earlier message came from the same venue. Files count as one venue. */
  boolean isFromVenueOf(TradeReference earlier) {
    return delivery.map(how -> how.isVenueOf(earlier.report())).orElse(earlier.report().isEmpty());
  }

  /** The id that follows from its reference. */
  public TradeId id() {
    return TradeId.ofReference(bank, reference);
  }
}
