package io.tallystick.cluster.wire;

import akka.serialization.ByteBufferSerializer;
import akka.serialization.SerializerWithStringManifest;
import io.tallystick.cluster.error.ClusterError;
import java.nio.ByteBuffer;

/**
 * Base class of Akka's serializers for families of messages; Artery writes them directly into its
 * frames. Each family has a subclass, bound to its type in {@code reference.conf}.
 *
 * @param <M> the family
 */
public abstract class WireSerializer<M> extends SerializerWithStringManifest
    implements ByteBufferSerializer {
  private final int identifier;
  private final Class<M> family;
  private final WireCodec<M> codec;

  /**
   * @param identifier part of every message: must never be changed or reused
   */
  protected WireSerializer(int identifier, Class<M> family, WireCodec<M> codec) {
    this.identifier = identifier;
    this.family = family;
    this.codec = codec;
  }

  @Override
  public final int identifier() {
    return identifier;
  }

  /** Empty, since the bytes identify the message. */
  @Override
  public final String manifest(Object message) {
    return "";
  }

  @Override
  public final byte[] toBinary(Object message) {
    ByteBuffer bytes = ByteBuffer.allocate(codec.bytes(mine(message)));
    codec.write(mine(message), bytes);
    byte[] exact = new byte[bytes.position()];
    System.arraycopy(bytes.array(), 0, exact, 0, exact.length);
    return exact;
  }

  @Override
  public final void toBinary(Object message, ByteBuffer buffer) {
    codec.write(mine(message), buffer);
  }

  @Override
  public final Object fromBinary(byte[] bytes, String manifest) {
    return codec.read(ByteBuffer.wrap(bytes));
  }

  @Override
  public final Object fromBinary(ByteBuffer buffer, String manifest) {
    return codec.read(buffer);
  }

  private M mine(Object message) {
    if (!family.isInstance(message)) {
      throw ClusterError.MESSAGE_FOREIGN.error("not a message of " + family.getSimpleName());
    }
    return family.cast(message);
  }
}
