package io.tallystick.cluster.forward;

import io.tallystick.cluster.wire.WireSerializer;
import io.tallystick.persistence.kryo.SerializerIdentifiers;

/** Akka's serializer for forwarded bodies and their responses. */
public final class ForwardSerializer extends WireSerializer<ForwardMessage> {
  /** Called by Akka. */
  public ForwardSerializer() {
    super(SerializerIdentifiers.FORWARD, ForwardMessage.class, new ForwardCodec());
  }
}
