package io.tallystick.program.ledger;

/**
 * Which ledger a node serves.
 *
 * @param clusterId the same in every copy of the ledger, and after every recovery
 * @param isDrill whether the node runs on the folder of {@code recover --drill}
 */
public record LedgerIdentity(String clusterId, boolean isDrill) {}
