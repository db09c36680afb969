package io.tallystick.cluster.link;

import io.tallystick.cluster.link.LinkMessage.Hello;
import io.tallystick.cluster.link.LinkMessage.Probe;
import io.tallystick.cluster.link.LinkMessage.Raft;
import io.tallystick.cluster.wire.WireCodec;
import io.tallystick.cluster.wire.WireReader;
import io.tallystick.cluster.wire.WireWriter;
import io.tallystick.ordering.transport.RaftEnvelope;
import io.tallystick.ordering.transport.RaftMessageSerializer;
import io.tallystick.settlement.ClockReading;
import java.nio.ByteBuffer;

/**
 * Bytes of a {@link LinkMessage} (little-endian, behind the head that {@code cluster.wire}
 * describes). On the connection, its length precedes each message as a big-endian u32.
 *
 * <pre>
 * kind 1, hello: i32 sender's node, i32 receiver's node, i64 history
 * kind 2, probe: i64 the sender's clock, i64 sent at, i64 the receiver's clock, i64 difference
 * kind 3, Raft:  as a probe; then i32 length, and the message as Artery would carry it
 * </pre>
 */
final class LinkCodec implements WireCodec<LinkMessage> {
  private static final int VERSION = 1;
  private static final int HELLO = 1;
  private static final int PROBE = 2;
  private static final int RAFT = 3;
  private static final int FIXED_BYTES = WireWriter.HEADER_BYTES + 4 * Long.BYTES + Integer.BYTES;

  private final RaftMessageSerializer envelopes = new RaftMessageSerializer();

  @Override
  public int bytes(LinkMessage message) {
    return FIXED_BYTES + (message instanceof Raft raft ? raft.envelope().bytes() : 0);
  }

  @Override
  public void write(LinkMessage message, ByteBuffer target) {
    if (message instanceof Hello hello) {
      WireWriter out = WireWriter.begin(target, VERSION, HELLO);
      out.i32(hello.from()).i32(hello.to()).i64(hello.history()).finish();
    } else if (message instanceof Raft raft) {
      stamped(target, RAFT, raft.stamp()).nested(envelopes::toBinary, raft.envelope()).finish();
    } else {
      stamped(target, PROBE, ((Probe) message).stamp()).finish();
    }
  }

  private static WireWriter stamped(ByteBuffer target, int kind, PeerClocks.Stamp stamp) {
    return WireWriter.begin(target, VERSION, kind)
        .i64(stamp.sent().clock())
        .i64(stamp.sent().nanos())
        .i64(stamp.receiverClock())
        .i64(stamp.differenceNanos());
  }

  @Override
  public LinkMessage read(ByteBuffer source) {
    WireReader in = WireReader.of(source);
    if (in.version() != VERSION) {
      throw WireReader.damaged("a message of the unknown layout " + in.version());
    }
    LinkMessage message =
        switch (in.kind()) {
          case HELLO -> new Hello(in.i32(), in.i32(), in.i64());
          case PROBE -> new Probe(stamp(in));
          case RAFT -> new Raft(stamp(in), envelope(in));
          default -> throw WireReader.damaged("a message of the unknown kind " + in.kind());
        };
    in.end();
    return message;
  }

  private static PeerClocks.Stamp stamp(WireReader in) {
    return new PeerClocks.Stamp(new ClockReading(in.i64(), in.i64()), in.i64(), in.i64());
  }

  private RaftEnvelope envelope(WireReader in) {
    return (RaftEnvelope) envelopes.fromBinary(in.nestedBytes(), RaftMessageSerializer.MANIFEST);
  }
}
