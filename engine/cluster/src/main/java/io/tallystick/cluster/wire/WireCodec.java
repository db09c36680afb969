package io.tallystick.cluster.wire;

import java.nio.ByteBuffer;

/**
 * Encodes a family of messages.
 *
 * @param <M> the family
 */
public interface WireCodec<M> {
  /** Maximum size of a message. */
  int bytes(M message);

  /** Writes a message at the buffer's position, and advances the position. */
  void write(M message, ByteBuffer target);

  /**
   * Reads the message between the buffer's position and limit.
   *
   * @throws io.tallystick.base.TallystickException DAMAGED
   */
  M read(ByteBuffer source);
}
