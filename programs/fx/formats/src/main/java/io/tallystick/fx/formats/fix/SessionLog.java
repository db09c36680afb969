package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.load.FixSession;
import quickfix.Log;

/**
 * Passes on a session's errors, without the messages that they quote, which may hold a password.
 */
final class SessionLog implements Log {
  private final FixSession config;
  private final FixEvents events;

  SessionLog(FixSession config, FixEvents events) {
    this.config = config;
    this.events = events;
  }

  @Override
  public void onErrorEvent(String text) {
    String line = text.lines().findFirst().orElse("");
    int message = line.indexOf("8=FIX");
    events.problem(config, message < 0 ? line : line.substring(0, message).strip());
  }

  @Override
  public void onEvent(String text) {}

  @Override
  public void onIncoming(String message) {}

  @Override
  public void onOutgoing(String message) {}

  @Override
  public void clear() {}
}
