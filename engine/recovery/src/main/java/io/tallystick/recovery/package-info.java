/**
 * Recovers a ledger from what is left of it. {@code Survey} verifies and compares all {@code
 * Source}s, {@code KeptHistory} is the choice among their histories, {@code EpochGuard} decides
 * whether an epoch may begin, and {@code NewEpoch} writes it.
 */
package io.tallystick.recovery;
