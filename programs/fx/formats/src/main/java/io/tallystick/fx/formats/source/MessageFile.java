package io.tallystick.fx.formats.source;

import io.tallystick.fx.trades.book.MessageHeading;
import io.tallystick.fx.trades.book.TradeMessage;
import java.io.Closeable;
import java.io.IOException;

/** A bank's file of trades, amendments and cancellations, read one by one in constant memory. */
public interface MessageFile extends Closeable {
  /**
   * The next message, or null at the end.
   *
   * @throws io.tallystick.base.TallystickException if it is invalid; reading can continue with the
   *     next one
   */
  TradeMessage next() throws IOException;

  /** The first line of the latest message; in JSON its position. Both count from 1. */
  long number();

  /** Of the latest message, even if it was invalid. */
  MessageHeading heading();
}
