package io.tallystick.fx.trades.load;

/**
 * How a desk treats what arrives in files and FIX sessions.
 *
 * @param keepsRefusals whether a refusal becomes a task, and is not only returned to its sender
 * @param recordsSettledElsewhere whether a trade that another system settles is captured
 */
public record Intake(boolean keepsRefusals, boolean recordsSettledElsewhere) {
  /** Senders follow up their refusals, and send only what is to settle here. */
  public static final Intake STRICT = new Intake(false, false);
}
