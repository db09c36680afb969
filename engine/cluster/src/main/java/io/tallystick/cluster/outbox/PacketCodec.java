package io.tallystick.cluster.outbox;

import akka.serialization.ByteBufferSerializer;
import akka.serialization.Serialization;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import io.tallystick.cluster.wire.WireCodec;
import io.tallystick.cluster.wire.WireReader;
import io.tallystick.cluster.wire.WireWriter;
import io.tallystick.persistence.kryo.SerializerIdentifiers;
import io.tallystick.settlement.ClockReading;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Bytes of a {@link Packet} (little-endian, behind the head that {@code cluster.wire} describes).
 *
 * <pre>
 * text of the sender's address; i64 its clock, i64 sent at, i64 the receiver's clock, i64 difference
 * i32 parts; each: text of the receiver, i32 serializer, text of its manifest, i32 length, message
 * </pre>
 */
final class PacketCodec implements WireCodec<Packet> {
  private static final int VERSION = 1;
  private static final int PACKET = 1;

  private final Supplier<Serialization> serialization;

  /**
   * @param serialization has the serializers of the parts, all of which write to buffers
   */
  PacketCodec(Supplier<Serialization> serialization) {
    this.serialization = serialization;
  }

  /** Serializes the parts to measure them. Artery never asks, since it provides the frame. */
  @Override
  public int bytes(Packet packet) {
    int bytes = WireWriter.HEADER_BYTES + WireWriter.textBytes(packet.from());
    bytes += 4 * Long.BYTES + Integer.BYTES;
    for (Packet.Part part : packet.parts()) {
      Serializer serializer = serialization.get().findSerializerFor(part.message());
      bytes += WireWriter.textBytes(part.receiver()) + 2 * Integer.BYTES;
      bytes += WireWriter.textBytes(Serializers.manifestFor(serializer, part.message()));
      bytes += serializer.toBinary(part.message()).length;
    }
    return bytes;
  }

  @Override
  public void write(Packet packet, ByteBuffer target) {
    Packet.Stamp stamp = packet.stamp();
    WireWriter out = WireWriter.begin(target, VERSION, PACKET).text(packet.from());
    out.i64(stamp.sent().clock()).i64(stamp.sent().nanos());
    out.i64(stamp.receiverClock()).i64(stamp.differenceNanos()).i32(packet.parts().size());
    for (Packet.Part part : packet.parts()) {
      Serializer serializer = serialization.get().findSerializerFor(part.message());
      out.text(part.receiver()).i32(serializer.identifier());
      out.text(Serializers.manifestFor(serializer, part.message()));
      out.nested(((ByteBufferSerializer) serializer)::toBinary, part.message());
    }
    out.finish();
  }

  @Override
  public Packet read(ByteBuffer source) {
    WireReader in = WireReader.of(source);
    if (in.version() != VERSION || in.kind() != PACKET) {
      throw WireReader.damaged("a packet of the unknown layout " + in.version());
    }
    String from = required(in.text());
    Packet.Stamp stamp = new Packet.Stamp(new ClockReading(in.i64(), in.i64()), in.i64(), in.i64());
    List<Packet.Part> parts = new ArrayList<>();
    for (int left = in.count(1, Round.PACKET_BYTES_MAX, "parts of a packet"); left > 0; left--) {
      parts.add(new Packet.Part(required(in.text()), message(in)));
    }
    in.end();
    return new Packet(from, stamp, parts);
  }

  private Object message(WireReader in) {
    int identifier = in.i32();
    String manifest = required(in.text());
    // Only messages without actor references or further packets travel this way.
    if (identifier != SerializerIdentifiers.RAFT_MESSAGE
        && identifier != SerializerIdentifiers.FORWARD
        && identifier != SerializerIdentifiers.TRANSFER_BUNDLE) {
      throw WireReader.damaged("a part with the serializer " + identifier);
    }
    try {
      return serialization.get().deserializeByteBuffer(in.nestedBytes(), identifier, manifest);
    } catch (NotSerializableException unknown) {
      throw WireReader.damaged("a part with the unknown serializer " + identifier);
    }
  }

  private static String required(String text) {
    if (text == null) {
      throw WireReader.damaged("a packet lacks a text");
    }
    return text;
  }
}
