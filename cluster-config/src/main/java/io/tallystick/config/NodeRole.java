package io.tallystick.config;

/** Role of a node in a cluster. */
public enum NodeRole {
  /** Has a replica of the ledger, and is in every node's list of peers. */
  LEDGER,
  /** Serves HTTP but has no replica, and is not in the list of peers. */
  GATEWAY
}
