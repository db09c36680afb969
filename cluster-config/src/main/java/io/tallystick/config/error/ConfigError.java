package io.tallystick.config.error;

import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;
import static io.tallystick.base.ErrorKind.UNPROCESSABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors in settings and certificates. */
public enum ConfigError implements ErrorCode {
  CONFIGURATION_UNREADABLE(INVALID, "A settings file cannot be parsed or applied."),
  GATEWAY_CANNOT_JOIN(INVALID, "A gateway has no vote, so it cannot use the option `join`."),
  GATEWAY_IN_PEERS(
      INVALID, "The gateway's node number is in `--peers`, which may list only ledger nodes."),
  NODE_NOT_IN_PEERS(
      INVALID, "The number in `--node` is not listed in `--peers`. A single node has number 1."),
  PEER_TWICE(INVALID, "The same node number or address appears twice in `--peers`."),
  PEERS_MALFORMED(INVALID, "An entry in `--peers` is not of the form `N=HOST:PORT`."),
  PEERS_MISSING(INVALID, "A gateway or joining node was not given the ledger nodes to connect to."),
  REMOTING_NOT_FOR_LEDGER(
      INVALID,
      "The option `remoting` is only for gateways. A ledger node takes its address from"
          + " `--peers`."),
  TLS_CA_MISSING(
      UNPROCESSABLE, "The folder lacks `ca.crt` or `ca.key`. Create them with `tls create`."),
  TLS_EXISTS(UNPROCESSABLE, "Creating the certificates would overwrite an existing CA or file."),
  TLS_NOT_WRITTEN(
      UNAVAILABLE, "The development certificates could not be created in the output folder."),
  TOO_MANY_PEERS(INVALID, "The list in `--peers` has more nodes than a cluster allows.");

  private final ErrorKind kind;
  private final String meaning;

  ConfigError(ErrorKind kind, String meaning) {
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
