package io.tallystick.fx.trade;

import java.util.Locale;

/**
 * A message that the desk has applied, by which later messages can name its trade.
 *
 * @param id follows from the message's reference; references and trades share one range of ids
 * @param trade the version of the trade that it concerns
 * @param source see {@link TradeMessage#source}
 */
public record TradeReference(TradeId id, Action action, TradeId trade, String source) {
  /** The message that captured a trade. */
  static TradeReference of(Trade trade) {
    Action action = trade.replaces().isPresent() ? Action.AMEND : Action.NEW;
    return new TradeReference(trade.id(), action, trade.id(), trade.origin().source());
  }

  /** Reads a {@link #note}. */
  public static TradeReference read(String note) {
    String[] words = note.split(" ");
    return new TradeReference(
        TradeId.parse(words[1]),
        Action.valueOf(words[0].toUpperCase(Locale.ROOT)),
        TradeId.parse(words[2]),
        words.length > 3 ? words[3] : "");
  }

  /** Such as {@code cancel A/c-17 A/17}, followed by the source if there is one. */
  public String note() {
    return (action.text() + ' ' + id + ' ' + trade + ' ' + source).strip();
  }
}
