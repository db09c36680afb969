package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.error.ClientError;
import java.net.URI;
import java.util.Optional;

/** The ledger that a node or gateway serves. */
record NodeIdentity(String clusterId, long epoch, boolean isDrill) {
  static final String PATH = "/v1/identity";

  static NodeIdentity of(JsonNode json, URI node) {
    if (!json.path("cluster_id").isTextual() || !json.path("epoch").isIntegralNumber()) {
      throw ClientError.NOT_TALLYSTICK.error(node + " does not report a cluster id.");
    }
    return new NodeIdentity(
        Json.text(json, "cluster_id"), json.path("epoch").asLong(), json.path("drill").asBoolean());
  }

  /** Why a client that has used another node must not move to this one; empty if it may. */
  Optional<String> differenceFrom(NodeIdentity used) {
    if (isDrill) {
      return Optional.of("is a drill");
    }
    if (!used.clusterId.equals(clusterId)) {
      return Optional.of("belongs to the cluster " + clusterId + ", not to " + used.clusterId);
    }
    return epoch < used.epoch
        ? Optional.of("is in epoch " + epoch + ", before epoch " + used.epoch)
        : Optional.empty();
  }
}
