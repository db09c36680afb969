package io.tallystick.cluster.previous;

import akka.serialization.SerializerWithStringManifest;
import io.tallystick.cluster.error.ClusterError;

/** A serializer to which no class is bound. */
abstract class ReadingSerializer extends SerializerWithStringManifest {
  @Override
  public final String manifest(Object message) {
    return "";
  }

  @Override
  public final byte[] toBinary(Object message) {
    throw ClusterError.MESSAGE_FOREIGN.error("only 0.8 writes these messages");
  }
}
