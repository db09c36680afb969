package io.tallystick.node.error;

import static io.tallystick.base.ErrorKind.DAMAGED;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors in starting a node and in joining a cluster. */
public enum NodeError implements ErrorCode {
  CASSANDRA_NOT_SHARED(
      INVALID, "All nodes of a cluster must use the same Cassandra, or run `--without-cassandra`."),
  CLOCK_NOT_ADVANCED(
      UNAVAILABLE,
      "A temporary node's ledger did not reach the time that its clock was advanced to."),
  DATA_CENTRES_DIFFER(
      INVALID,
      "With a local consistency level, all nodes must use the same data centre of Cassandra. See"
          + " [consistency levels](../operate/cluster.md#consistency-levels)."),
  DEMO_SETTINGS_REFUSED(
      INVALID,
      "The node of a demonstration or load test was given an archive, a Cassandra, log keys or"
          + " witnesses outside its folder. Remove the settings that the message names."),
  GATEWAY_CA_MISSING(
      INVALID,
      "A gateway that connects over HTTPS requires the ledger nodes' CAs in `tallystick.gateway.ca`."),
  GATEWAY_HAS_NODE_CERTIFICATE(
      INVALID,
      "The certificate of a gateway outside the cluster has the nodes' shared name. Issue one"
          + " without it. See [gateways](../operate/cluster.md#add-gateways)."),
  GATEWAY_PEERS_UNUSED(
      INVALID, "A gateway takes either `--peers` or the ledger nodes' URLs, not both."),
  GATEWAY_URLS_MISSING(
      INVALID,
      "A gateway for signed requests requires the ledger nodes' URLs instead of `--peers`. See"
          + " [settings](settings.md)."),
  GROUP_NOT_FORMED(
      UNAVAILABLE,
      "The nodes did not form a cluster in time. The message says what they are waiting for."),
  HISTORY_NOT_OFFERED(
      UNAVAILABLE,
      "The node lacks history, and no leader supplied it. Restart it once the other nodes settle"
          + " transfers."),
  HTTP_WITHOUT_CREDENTIALS(
      INVALID,
      "The API would be reachable from other machines without authentication. Require signed"
          + " requests or client certificates."),
  INTERNAL(
      ErrorKind.INTERNAL, "A node failed unexpectedly while it served another node's request."),
  MEMBER_MESSAGE_DAMAGED(
      DAMAGED,
      "A message from another member of the cluster is invalid, or has an unknown format."),
  MEMBER_NOT_MADE(
      UNAVAILABLE,
      "The test kit's request that creates a member failed or timed out. It may still settle."),
  MEMBER_REFUSED(
      INVALID,
      "The ledger refused the test kit's member or its key, usually because a participant"
          + " with its code exists with other values."),
  NODE_RUNNING(
      UNPROCESSABLE,
      "The node appears to be running on another folder, so a recovery could end a running"
          + " ledger. See [the rules](../operate/recovery.md#when-an-epoch-is-refused)."),
  NODE_SILENT(UNAVAILABLE, "Another node of the cluster did not respond in time."),
  NOT_A_CLUSTER(
      UNPROCESSABLE,
      "The request requires a cluster, but the node was started without `--peers`. See [the"
          + " cluster](../operate/cluster.md)."),
  OPERATOR_KEY_MISSING(
      INVALID,
      "Requests must be signed, but no operator has a key yet. Set `tallystick.security.operator-key`. See"
          + " [security](../operate/security/access.md)."),
  OPERATOR_NOT_MADE(
      UNAVAILABLE,
      "The request that creates the first operator failed or timed out. It may still settle;"
          + " starting the node again is safe."),
  OPERATOR_REFUSED(
      INVALID,
      "The ledger refused the first operator or its key, usually because a participant with"
          + " its code exists with other values."),
  PEER_BUSY(UNAVAILABLE, "The node asked for batches has too many such reads waiting."),
  PEER_SILENT(
      UNAVAILABLE, "No other node supplied the batches that this node requires to catch up."),
  PEER_STARTING(UNAVAILABLE, "The node asked for batches has not opened its history yet."),
  PEER_TOO_OLD(
      UNPROCESSABLE,
      "Another node runs 0.6 or earlier. Upgrade the cluster to 0.8 first, or [stop all nodes"
          + " once](../operate/upgrade/README.md#clusters-before-08)."),
  PEERS_OF_TWO_GROUPS(
      UNPROCESSABLE,
      "The nodes in `--peers` belong to different clusters. Correct `--peers` or `--data`."),
  REMOTING_NOT_BOUND(
      UNAVAILABLE,
      "The node's address in `--peers` is in use, or is not this machine's. Check `--node` and"
          + " `--peers`."),
  REMOTING_WITHOUT_TLS(
      INVALID,
      "Traffic between nodes would be open to other machines without TLS. See"
          + " [security](../operate/security/access.md)."),
  SECURITY_MODE_MISSING(
      INVALID,
      "The installed service and the image create no ledger until the settings state"
          + " `tallystick.security.mode`. See [install](../start/install.md#debian-package-and-systemd)."),
  SIGNATURES_REQUIRED(
      INVALID,
      "An operator has a key, so the node must start with `tallystick.security.mode = signed`. See"
          + " [security](../operate/security/access.md)."),
  STOPPED_AT_START(UNPROCESSABLE, "The node was asked to stop before it had finished starting.");

  private final ErrorKind kind;
  private final String meaning;

  NodeError(ErrorKind kind, String meaning) {
    this.kind = kind;
    this.meaning = meaning;
  }

  @Override
  public ErrorKind kind() {
    return kind;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}
