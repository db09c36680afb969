package io.tallystick.fx.ledger;

import io.tallystick.base.Checks;
import io.tallystick.fx.trade.TradeState;
import java.util.List;

/** Numbers of final states in {@code user_data_32}: 1 SETTLED, 2 CANCELLED, 3 FAILED, 4 EXPIRED. */
public final class EndNumber {
  private static final List<TradeState> ENDS =
      List.of(TradeState.SETTLED, TradeState.CANCELLED, TradeState.FAILED, TradeState.EXPIRED);

  private EndNumber() {}

  static int of(TradeState end) {
    Checks.that(end.isEnd(), "a trade ends in a final state");
    return ENDS.indexOf(end) + 1;
  }

  /** The state with a number. */
  public static TradeState state(int number) {
    Checks.inRange(number, 1, ENDS.size(), "number of a final state");
    return ENDS.get(number - 1);
  }
}
