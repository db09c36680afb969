package io.tallystick.cards.window;

import java.time.Instant;
import java.util.List;

/** Next step of a window by the schedule, in one currency. */
public enum NextStep {
  /** Members are asked to pay in. */
  FUND,
  /** The settlement is attempted. */
  SETTLE,
  /** The deadline has passed and a member is short. */
  HOLD,
  /** Nothing to do until funds arrive, time passes or an operator decides. */
  WAIT,
  /** No further state follows. */
  NONE;

  /**
   * The next step.
   *
   * @param latest the currency's state in the window
   * @param shortfalls members that are short now, without network cover
   * @param fundingUntil funding deadline; null if the operator decides
   * @param now the current time
   */
  public static NextStep of(
      StateChange latest, List<Shortfall> shortfalls, Instant fundingUntil, Instant now) {
    boolean payable = shortfalls.isEmpty();
    return switch (latest.state()) {
      case NETTED -> FUND;
      case FUNDING -> {
        if (isWaitingForTime(latest, fundingUntil, now)) {
          yield WAIT;
        }
        yield payable ? SETTLE : HOLD;
      }
      case HELD -> payable ? SETTLE : WAIT;
      case SETTLED, CARRIED -> NONE;
    };
  }

  /** Whether the next step depends only on time or an operator. */
  public static boolean isWaitingForTime(StateChange latest, Instant fundingUntil, Instant now) {
    return latest.state() == WindowState.FUNDING
        && (fundingUntil == null || now.isBefore(fundingUntil));
  }
}
