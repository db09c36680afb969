package io.tallystick.fx.trades.book;

import java.util.List;
import java.util.Optional;

/**
 * The effect of an amendment, a cancellation or a duplicate. It is recorded in one chain.
 *
 * @param standing the current version of the trade before the change
 * @param reported the version that the sender's result shows
 * @param replacement the new trade
 * @param reference the new reference. A message that has neither is a repeat
 * @param isRequest whether it takes the place of the bank's earlier request on the trade
 * @param ending empty while the trade stands
 */
public record Change(
    TradeView standing,
    TradeId reported,
    Optional<Trade> replacement,
    Optional<TradeReference> reference,
    boolean isRequest,
    Optional<Ending> ending) {
  /**
   * The cancellation of the standing trade and of its match.
   *
   * @param successors the replacements that are released, at most one of each bank
   * @param areMatched whether there are two that match each other
   */
  public record Ending(List<TradeId> successors, boolean areMatched) {}

  static Change repeat(TradeView standing, TradeId reported) {
    return new Change(
        standing, reported, Optional.empty(), Optional.empty(), false, Optional.empty());
  }

  static Change adding(TradeView standing, TradeReference reference) {
    return new Change(
        standing,
        reference.trade(),
        Optional.empty(),
        Optional.of(reference),
        false,
        Optional.empty());
  }

  static Change requesting(TradeView standing, TradeReference reference, Optional<Ending> ending) {
    return new Change(
        standing, standing.id(), Optional.empty(), Optional.of(reference), true, ending);
  }

  static Change replacing(TradeView standing, Trade replacement, Optional<Ending> ending) {
    return new Change(
        standing, replacement.id(), Optional.of(replacement), Optional.empty(), true, ending);
  }

  public boolean isRepeat() {
    return replacement.isEmpty() && reference.isEmpty();
  }

  /**
   * Whether it adds a reference that is subject to their limit. A cancellation that has an effect
   * is exempt, since only an amendment can give a bank the chance of another.
   */
  public boolean needsRoomForReference() {
    boolean isNewRequest =
        isRequest && standing.change().kind() != ChangeState.Kind.CANCEL_REQUESTED;
    return reference
        .filter(one -> !(one.action() == Action.CANCEL && (isNewRequest || ending.isPresent())))
        .isPresent();
  }

  /** The id that it takes. */
  public TradeId id() {
    return replacement.map(Trade::id).orElseGet(() -> reference.orElseThrow().id());
  }

  /** Its number among the requests on a matched pair; 0 if it is none. */
  public int request() {
    return isRequest && standing.state() == TradeState.MATCHED
        ? standing.change().requests() + 1
        : 0;
  }

  /** The replacement of the bank's earlier request. */
  public Optional<TradeId> withdrawn() {
    return isRequest ? standing.change().replacement() : Optional.empty();
  }
}
