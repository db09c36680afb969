package io.tallystick.cluster.previous;

import akka.Done;
import io.tallystick.persistence.kryo.SerializerIdentifiers;

/**
 * Ignores the heartbeats with which 0.8 offers its account actors; Artery would log each unreadable
 * one. Since this node sends none, 0.8 sends it no transfers for actors.
 */
public final class BundleSerializer extends ReadingSerializer {
  @Override
  public int identifier() {
    return SerializerIdentifiers.TRANSFER_BUNDLE;
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    return Done.getInstance();
  }
}
