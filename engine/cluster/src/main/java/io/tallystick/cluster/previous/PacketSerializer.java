package io.tallystick.cluster.previous;

import akka.actor.ExtendedActorSystem;
import akka.serialization.SerializationExtension;
import io.tallystick.cluster.wire.WireReader;
import io.tallystick.persistence.kryo.SerializerIdentifiers;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a {@link Packet} (little-endian, behind the head that {@code cluster.wire} describes).
 *
 * <pre>
 * text of the sender's address; 4 × i64 about its clock, which are ignored
 * i32 parts; each: text of the receiver, i32 serializer, text of its manifest, i32 length, message
 * </pre>
 */
public final class PacketSerializer extends ReadingSerializer {
  private static final int VERSION = 1;
  private static final int PACKET = 1;
  private static final int PARTS_MAX = 1 << 16;

  private final ExtendedActorSystem system;

  /** Called by Akka. */
  public PacketSerializer(ExtendedActorSystem system) {
    this.system = system;
  }

  @Override
  public int identifier() {
    return SerializerIdentifiers.PACKET;
  }

  @Override
  public Packet fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    WireReader in = WireReader.of(ByteBuffer.wrap(bytes));
    if (in.version() != VERSION || in.kind() != PACKET) {
      throw WireReader.damaged("a packet of the unknown layout " + in.version());
    }
    in.text();
    in.bytes(4 * Long.BYTES);
    List<Packet.Part> parts = new ArrayList<>();
    for (int left = in.count(1, PARTS_MAX, "parts of a packet"); left > 0; left--) {
      parts.add(new Packet.Part(required(in.text()), message(in)));
    }
    in.end();
    return new Packet(parts);
  }

  private Object message(WireReader in) throws NotSerializableException {
    int identifier = in.i32();
    String manifest = required(in.text());
    // Only messages without actor references or further packets travel this way.
    if (identifier != SerializerIdentifiers.RAFT_MESSAGE
        && identifier != SerializerIdentifiers.FORWARD
        && identifier != SerializerIdentifiers.TRANSFER_BUNDLE) {
      throw WireReader.damaged("a part with the serializer " + identifier);
    }
    return SerializationExtension.get(system)
        .deserializeByteBuffer(in.nestedBytes(), identifier, manifest);
  }

  private static String required(String text) {
    if (text == null) {
      throw WireReader.damaged("a packet lacks a text");
    }
    return text;
  }
}
