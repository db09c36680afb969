package io.tallystick.cluster.lookup;

import io.tallystick.cluster.wire.WireSerializer;
import io.tallystick.persistence.kryo.SerializerIdentifiers;

/** Akka's serializer of questions and answers. */
public final class LookupSerializer extends WireSerializer<LookupMessage> {
  /** Called by Akka. */
  public LookupSerializer() {
    super(SerializerIdentifiers.LOOKUP, LookupMessage.class, new LookupCodec());
  }
}
