package io.tallystick.account.actor;

import io.tallystick.account.guard.GuardSettings;

/**
 * Limits of this node's account actors.
 *
 * @param inFlightMax single transfers in flight per ordinary account; further ones get 429
 * @param actorsMax actors of ordinary accounts on this node; the least recently used make room
 * @param idleMs how long the actor of an unused, ordinary account stays in memory
 * @param chainsMax chains for which grants are being collected; further ones get 429
 * @param guard limits of a guarded account's actor
 */
public record AccountSettings(
    int inFlightMax, int actorsMax, long idleMs, int chainsMax, GuardSettings guard) {
  public static AccountSettings defaults() {
    return new AccountSettings(4_096, 32_768, 120_000, 1_024, GuardSettings.defaults());
  }
}
