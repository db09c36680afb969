/**
 * Recovers a ledger from what is left of it. {@code Survey} verifies and compares all {@code
 * Source}s, {@code KeptHistory} is the choice among their histories, {@code EpochGuard} decides
 * whether an epoch may begin, and {@code NewEpoch} writes it. The commands {@code restore} and
 * {@code rebuild} do the same with fewer sources.
 */
package io.tallystick.recovery;
