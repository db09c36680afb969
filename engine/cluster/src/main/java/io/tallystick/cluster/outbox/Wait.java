package io.tallystick.cluster.outbox;

/** How long an item may wait in its {@link Outbox}. It leaves with any item that is due earlier. */
public enum Wait {
  /** Only until a thread is free to send it. */
  NONE,

  /** Under load, until the next round; see {@link RoundPace}. */
  ROUND,

  /** Until the next message to that node, but at most {@link Outbox#NEXT_MESSAGE_NANOS}. */
  NEXT_MESSAGE
}
