package io.tallystick.cluster.outbox;

import akka.actor.ExtendedActorSystem;
import akka.serialization.SerializationExtension;
import io.tallystick.cluster.wire.WireSerializer;
import io.tallystick.persistence.kryo.SerializerIdentifiers;

/** Akka's serializer for packets. */
public final class PacketSerializer extends WireSerializer<Packet> {
  /** Called by Akka, while it creates the extension that the codec uses later. */
  public PacketSerializer(ExtendedActorSystem system) {
    super(
        SerializerIdentifiers.PACKET,
        Packet.class,
        new PacketCodec(() -> SerializationExtension.get(system)));
  }
}
