package io.tallystick.node.cluster;

import akka.serialization.SerializerWithStringManifest;
import io.tallystick.node.error.NodeError;

/** Akka's serializer for {@link MemberMessage}, which uses {@link MemberMessageCodec}. */
public final class MemberMessageSerializer extends SerializerWithStringManifest {
  /** Listed with all identifiers in {@code SerializerIdentifiers.MEMBER_MESSAGE}. */
  public static final int IDENTIFIER = 1_861_005;

  /** Identifies the layout; a new layout requires a new name. */
  public static final String MANIFEST = "member-1";

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object message) {
    return MANIFEST;
  }

  @Override
  public byte[] toBinary(Object message) {
    return MemberMessageCodec.encode((MemberMessage) message);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    if (!manifest.equals(MANIFEST)) {
      throw NodeError.MEMBER_MESSAGE_DAMAGED.error("layout \"" + manifest + "\" is unknown");
    }
    return MemberMessageCodec.decode(bytes);
  }
}
