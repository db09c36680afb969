package io.tallystick.fx.trade;

import java.util.List;

/**
 * The effect of an amendment, a cancellation or a duplicate. It is recorded in one chain.
 *
 * @param standing the current version of the trade before the change
 * @param reported the version that the sender's result shows
 * @param replacement the new trade, or null
 * @param reference the new reference, or null. If both are null the message is a repeat
 * @param request its number among the requests on a matched pair; 0 if it is none
 * @param withdrawn the replacement of the bank's earlier request, or null
 * @param ending null while the trade stands
 */
public record Change(
    TradeView standing,
    TradeId reported,
    Trade replacement,
    TradeReference reference,
    int request,
    TradeId withdrawn,
    Ending ending) {
  /**
   * The cancellation of the standing trade and of its match.
   *
   * @param successors the replacements that are released, at most one of each bank
   * @param areMatched whether there are two that match each other
   */
  public record Ending(List<TradeId> successors, boolean areMatched) {}

  static Change repeat(TradeView standing, TradeId reported) {
    return new Change(standing, reported, null, null, 0, null, null);
  }

  static Change adding(TradeView standing, TradeReference reference) {
    return new Change(standing, reference.trade(), null, reference, 0, null, null);
  }

  public boolean isRepeat() {
    return replacement == null && reference == null;
  }

  /** The id that it takes. */
  public TradeId id() {
    return replacement == null ? reference.id() : replacement.id();
  }
}
