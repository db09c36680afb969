package io.tallystick.fx.trade;

/**
 * How a trade came to the desk. Each text is empty if it does not apply.
 *
 * @param reference the bank's own reference, if the trade's id is its hash
 * @param replaces id of the same bank's trade that this one replaces
 * @param source of a replacement: see {@link TradeMessage#source}
 */
public record Origin(String reference, String replaces, String source) {
  /** A new trade whose id is the bank's reference. */
  public static final Origin NONE = new Origin("", "", "");

  static Origin of(TradeId id, String reference, String replaces, String source) {
    return new Origin(id.id().equals(reference) ? "" : reference, replaces, source);
  }
}
