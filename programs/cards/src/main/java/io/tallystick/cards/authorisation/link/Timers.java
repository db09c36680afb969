package io.tallystick.cards.authorisation.link;

import java.time.Duration;

/** Runs tasks after a delay, on any thread. */
interface Timers {
  /** Returns an action that cancels the task. */
  Runnable after(Duration delay, Runnable task);
}
