package io.tallystick.cluster.forward;

import io.tallystick.cluster.wire.WireReader;
import io.tallystick.cluster.wire.WireWriter;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;

/** Encodes bodies and outcomes as parts of messages of other packages. */
public final class BodyBytes {
  private BodyBytes() {}

  /** The number of bytes that {@link #write(WireWriter, Body)} will produce. */
  public static int bytes(Body body) {
    return BodyCodec.bytes(body);
  }

  public static void write(WireWriter out, Body body) {
    BodyCodec.write(out, body);
  }

  /**
   * Reads a body.
   *
   * @throws io.tallystick.base.TallystickException DAMAGED
   */
  public static Body readBody(WireReader in) {
    try {
      return BodyCodec.read(in);
    } catch (BodyCodec.Unknown unknown) {
      throw WireReader.damaged(unknown.getMessage());
    }
  }

  /** The maximum number of bytes that {@link #write(WireWriter, Outcome)} will produce. */
  public static int bytesMax(Outcome outcome) {
    return OutcomeCodec.bytesMax(outcome);
  }

  public static void write(WireWriter out, Outcome outcome) {
    OutcomeCodec.write(out, outcome);
  }

  public static Outcome readOutcome(WireReader in) {
    return OutcomeCodec.read(in);
  }
}
