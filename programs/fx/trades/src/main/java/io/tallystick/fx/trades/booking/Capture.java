package io.tallystick.fx.trades.booking;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.TradeView;
import java.util.Optional;

/** Result of one trade or message. */
public sealed interface Capture {
  /**
   * The current state of the trade; after an amendment, of the version that it stated.
   *
   * @throws TallystickException the refusal, if there is one
   */
  TradeView view();

  default Optional<TallystickException> refusal() {
    return this instanceof Refused refused ? Optional.of(refused.reason()) : Optional.empty();
  }

  /** Whether it was applied, now or before. */
  default boolean isTaken() {
    return !(this instanceof Refused);
  }

  /** Whether it had been applied before. */
  default boolean isRepeat() {
    return false;
  }

  record Taken(TradeView view, boolean isRepeat) implements Capture {}

  /**
   * An amendment that was taken, and was withdrawn or has lapsed before the other bank agreed.
   *
   * @param kept the version that it did not replace
   */
  record Withdrawn(TradeView view, boolean isRepeat, TradeView kept) implements Capture {}

  /** A message that had no effect. */
  record Refused(TallystickException reason) implements Capture {
    /** Returns an error that concerns the message, and throws one that concerns the connection. */
    public static TallystickException reasonOrThrow(TallystickException error) {
      return switch (error.kind()) {
        case INVALID, NOT_FOUND, CONFLICT, UNPROCESSABLE -> error;
        default -> throw error;
      };
    }

    @Override
    public TradeView view() {
      throw reason;
    }
  }
}
