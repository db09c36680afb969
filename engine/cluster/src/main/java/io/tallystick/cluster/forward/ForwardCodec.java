package io.tallystick.cluster.forward;

import io.tallystick.cluster.forward.ForwardMessage.Answer;
import io.tallystick.cluster.forward.ForwardMessage.Bundle;
import io.tallystick.cluster.forward.ForwardMessage.Forward;
import io.tallystick.cluster.forward.ForwardMessage.Refusal;
import io.tallystick.cluster.forward.ForwardMessage.Unreadable;
import io.tallystick.cluster.outbox.Outbox;
import io.tallystick.cluster.wire.WireCodec;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.cluster.wire.WireReader;
import io.tallystick.cluster.wire.WireWriter;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.ClockReading;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Bytes of forwarded bodies and their answers (little-endian, behind the head that {@code
 * cluster.wire} describes). All begin with the sender (i64) and sequence (i64). {@link BodyCodec}
 * and {@link OutcomeCodec} have the rest.
 *
 * <pre>
 * kind 1, body:     address text; then, by version: history i64, remaining ms i32, body;
 *                   version 2 adds i64 clock, i64 submitted at, and 16 bytes that are ignored:
 *                   0.8's return path, or zeros
 * kind 2, answer:   outcome
 * kind 3, refusal:  error
 * kind 4, bundle:   i32 messages; each: i32 length, a whole message of another kind
 * </pre>
 *
 * Sender, sequence and address of a body stand in every version: one that is not known here can
 * still be refused, and it did not enter.
 */
final class ForwardCodec implements WireCodec<ForwardMessage> {
  static final int VERSION = 1;

  /** The layout of a body with the time of its submission. */
  static final int TRACED = 2;

  private static final int BODY = 1;
  private static final int ANSWER = 2;
  private static final int REFUSAL = 3;
  private static final int BUNDLE = 4;

  private static final int TRACE_BYTES = 4 * Long.BYTES;
  private static final int HEAD_BYTES = WireWriter.HEADER_BYTES + 2 * Long.BYTES;

  @Override
  public int bytes(ForwardMessage message) {
    return bytesMax(message);
  }

  static int bytesMax(ForwardMessage message) {
    return switch (kind(message)) {
      case BUNDLE ->
          HEAD_BYTES
              + Integer.BYTES
              + ((Bundle) message)
                  .messages().stream().mapToInt(one -> Integer.BYTES + bytesMax(one)).sum();
      case BODY -> bodyBytes((Forward) message);
      case ANSWER -> HEAD_BYTES + OutcomeCodec.bytesMax(((Answer) message).outcome());
      default -> HEAD_BYTES + WireErrors.bytes(((Refusal) message).reason());
    };
  }

  private static int bodyBytes(Forward forward) {
    return HEAD_BYTES
        + WireWriter.textBytes(forward.address())
        + Long.BYTES
        + Integer.BYTES
        + BodyCodec.bytes(forward.body())
        + (forward.submitted() == null ? 0 : TRACE_BYTES);
  }

  private static int kind(ForwardMessage message) {
    if (message instanceof Forward) {
      return BODY;
    }
    if (message instanceof Answer) {
      return ANSWER;
    }
    if (message instanceof Refusal) {
      return REFUSAL;
    }
    if (message instanceof Bundle) {
      return BUNDLE;
    }
    throw WireReader.damaged("an unreadable body is never forwarded");
  }

  @Override
  public void write(ForwardMessage message, ByteBuffer target) {
    boolean traced = message instanceof Forward forward && forward.submitted() != null;
    WireWriter out = WireWriter.begin(target, traced ? TRACED : VERSION, kind(message));
    out.i64(message.sender()).i64(message.sequence());
    if (message instanceof Forward forward) {
      out.text(forward.address()).i64(forward.history()).i32(forward.remainingMs());
      BodyCodec.write(out, forward.body());
      if (traced) {
        out.i64(forward.submitted().clock()).i64(forward.submitted().nanos()).i64(0).i64(0);
      }
    } else if (message instanceof Answer answer) {
      OutcomeCodec.write(out, answer.outcome());
    } else if (message instanceof Refusal refusal) {
      WireErrors.write(out, refusal.reason());
    } else if (message instanceof Bundle bundle) {
      out.i32(bundle.messages().size());
      bundle.messages().forEach(one -> out.nested(this::write, one));
    }
    out.finish();
  }

  private static ClockReading submitted(WireReader in) {
    ClockReading submitted = new ClockReading(in.i64(), in.i64());
    in.bytes(2 * Long.BYTES);
    return submitted;
  }

  @Override
  public ForwardMessage read(ByteBuffer source) {
    WireReader in = WireReader.of(source);
    return in.kind() == BUNDLE && in.version() == VERSION ? bundle(in) : single(in);
  }

  private static Bundle bundle(WireReader in) {
    // The first message repeats sender and sequence.
    in.bytes(2 * Long.BYTES);
    List<ForwardMessage> messages = new ArrayList<>();
    for (int left = in.count(1, Outbox.BUNDLE_BYTES_MAX, "messages of a bundle");
        left > 0;
        left--) {
      messages.add(single(in.nested()));
    }
    in.end();
    return new Bundle(messages);
  }

  private static ForwardMessage single(WireReader in) {
    long sender = in.i64();
    long sequence = in.i64();
    if (in.kind() == BODY) {
      return body(in, sender, sequence);
    }
    if (in.version() != VERSION) {
      throw WireReader.damaged("an answer of the unknown layout " + in.version());
    }
    ForwardMessage message =
        switch (in.kind()) {
          case ANSWER -> new Answer(sender, sequence, OutcomeCodec.read(in));
          case REFUSAL -> new Refusal(sender, sequence, WireErrors.read(in));
          default -> throw WireReader.damaged("a message of the unknown kind " + in.kind());
        };
    in.end();
    return message;
  }

  private static ForwardMessage body(WireReader in, long sender, long sequence) {
    String address = in.text();
    if (in.version() != VERSION && in.version() != TRACED) {
      return new Unreadable(
          sender, sequence, address, "a body of the unknown layout " + in.version());
    }
    long history = in.i64();
    int remainingMs = in.i32();
    try {
      Body body = BodyCodec.read(in);
      ClockReading submitted = in.version() == TRACED ? submitted(in) : null;
      in.end();
      return new Forward(sender, sequence, address, history, remainingMs, body, submitted);
    } catch (BodyCodec.Unknown unknown) {
      return new Unreadable(sender, sequence, address, unknown.getMessage());
    }
  }
}
