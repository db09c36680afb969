package io.tallystick.campaign.network;

/**
 * The longest pauses that a kind of fault may cause.
 *
 * @param ordinaryMs for ordinary transfers and card authorisations
 * @param throughSomeNode whether it is enough that one caller of a guarded account is served
 * @param reconnects whether new connections pass, so that all lanes must recover during the fault
 */
record Limits(long ordinaryMs, long guardedMs, boolean throughSomeNode, boolean reconnects) {
  static final Limits SILENT_MACHINE = new Limits(5_000, 15_000, false, false);
  static final Limits BROKEN_LINK = new Limits(5_000, 15_000, true, false);

  /** Less than a leader waits for a commit, so that no election hides a late fallback. */
  static final Limits DIRECT_LINK_LOST = new Limits(3_000, 3_000, false, false);

  static final Limits DIRECT_LINK_STALLED = new Limits(3_000, 3_000, false, true);

  /** No pause: a second allows for a new TLS connection, but not for a timeout. */
  static final Limits IDLE_CONNECTIONS = new Limits(1_000, 1_000, false, true);

  static final Limits FORGOTTEN_CONNECTION = new Limits(30_000, 30_000, false, true);
  static final Limits STALLED_DISK = new Limits(10_000, 15_000, false, false);
  static final Limits STEPPED_CLOCK = new Limits(5_000, 5_000, false, false);
  static final Limits SLOW_MACHINES = new Limits(10_000, 15_000, false, false);
}
