package io.tallystick.fx.trades.book;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.error.TradeError;

/**
 * What can be read of a row or message, even if it is refused. A text is empty if it is unknown.
 *
 * @param replaces the reference of the trade that it amends or cancels
 * @param content tells it from other messages with these references, and is the same in a copy
 */
public record MessageHeading(
    String bank, Action action, String reference, String replaces, String content) {
  /** Of something that names no sender and no trade. */
  public static MessageHeading unknown(String content) {
    return new MessageHeading("", Action.NEW, "", "", content);
  }

  /** The route decides who has sent it, so that no bank can hold another's trade. */
  public MessageHeading from(String sender) {
    return new MessageHeading(
        sender, action, reference, bank.isEmpty() || bank.equals(sender) ? replaces : "", content);
  }

  /** A test, or a message that Swift has rejected, changes no trade. */
  public RefusedReport refused(TallystickException refusal) {
    boolean isLive =
        !refusal.is(TradeError.MESSAGE_NOT_LIVE) && !refusal.is(TradeError.MESSAGE_REJECTED);
    return RefusedReport.of(
        new ReportedLeg(bank, "", action, reference, "", "", "", "", ""),
        content,
        isLive ? replaces : "",
        "",
        refusal.code() + ": " + refusal.getMessage());
  }
}
