package io.tallystick.fx.trade;

import java.util.Locale;
import java.util.Optional;

/**
 * A message that the desk has applied, by which later messages can name its trade.
 *
 * @param id follows from the message's reference; references and trades share one range of ids
 * @param trade the version of the trade that it concerns
 * @param source see {@link TradeMessage#source}
 * @param report empty unless it came by FIX; its note keeps the venue, the session and the number
 */
public record TradeReference(
    TradeId id, Action action, TradeId trade, String source, Optional<VenueReport> report) {
  private static final String VIA = "via=";

  /** The message that captured a trade. */
  static TradeReference of(Trade trade) {
    Action action = trade.replaces().isPresent() ? Action.AMEND : Action.NEW;
    return new TradeReference(
        trade.id(), action, trade.id(), trade.origin().source(), trade.origin().report());
  }

  /** Reads a {@link #note}. */
  public static TradeReference read(String note) {
    String[] words = note.split(" ");
    String last = words.length > 3 ? words[3] : "";
    boolean isReport = last.startsWith(VIA);
    return new TradeReference(
        TradeId.parse(words[1]),
        Action.valueOf(words[0].toUpperCase(Locale.ROOT)),
        TradeId.parse(words[2]),
        isReport ? "" : last,
        isReport ? Optional.of(report(last.substring(VIA.length()).split(","))) : Optional.empty());
  }

  private static VenueReport report(String[] parts) {
    return new VenueReport(
        parts[0], parts[1], Integer.parseInt(parts[2]), VenueIds.NONE, VenueReport.Resent.NO);
  }

  /** Such as {@code cancel A/c-17 A/17}, followed by the source or {@code via=VENUE,SESSION,1}. */
  public String note() {
    String last =
        report
            .map(one -> VIA + one.venue() + ',' + one.session() + ',' + one.number())
            .orElse(source);
    return (action.text() + ' ' + id + ' ' + trade + ' ' + last).strip();
  }

  /** Its place among the bank's messages with this reference. */
  int number() {
    return report.map(VenueReport::number).orElse(1);
  }
}
