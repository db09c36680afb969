package io.tallystick.fx.trades.book;

/**
 * A trade's claim of an execution. Two desks that have not seen each other's trade claim the same
 * number, so the ledger refuses one of them.
 *
 * @param earlier number of the bank's trades that have claimed the execution before
 */
public record ExecutionClaim(Execution execution, int earlier) {}
