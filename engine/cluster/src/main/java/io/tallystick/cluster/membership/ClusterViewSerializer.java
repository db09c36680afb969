package io.tallystick.cluster.membership;

import io.tallystick.cluster.wire.WireSerializer;
import io.tallystick.persistence.kryo.SerializerIdentifiers;

/** Akka's serializer of {@link ClusterView}s. */
public final class ClusterViewSerializer extends WireSerializer<ClusterView> {
  /** Called by Akka. */
  public ClusterViewSerializer() {
    super(SerializerIdentifiers.CLUSTER_VIEW, ClusterView.class, new ClusterViewCodec());
  }
}
