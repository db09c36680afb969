package io.tallystick.cluster.outbox;

import io.tallystick.settlement.ClockReading;
import java.util.List;

/**
 * One round of messages on the ordinary lane. Gateways get none.
 *
 * @param from the sender's address
 * @param parts at least one
 */
record Packet(String from, Stamp stamp, List<Part> parts) {
  /**
   * @param receiver name of an actor under {@code /system}
   */
  record Part(String receiver, Object message) {}

  /**
   * What {@link PeerClocks} exchange.
   *
   * @param sent when the packet left
   * @param receiverClock the receiver's clock as the sender knows it; 0 if it knows none
   * @param differenceNanos the sender's {@link PeerClock#differenceNanos} for that clock
   */
  record Stamp(ClockReading sent, long receiverClock, long differenceNanos) {}
}
