package io.tallystick.account.cluster;

import io.tallystick.cluster.wire.WireSerializer;
import io.tallystick.persistence.kryo.SerializerIdentifiers;

/** Akka's serializer for the transfers of ordinary accounts, and for their responses. */
public final class BundleSerializer extends WireSerializer<TransferBundle> {
  /** Called by Akka. */
  public BundleSerializer() {
    super(SerializerIdentifiers.TRANSFER_BUNDLE, TransferBundle.class, new BundleCodec());
  }
}
