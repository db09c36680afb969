/**
 * Decisions on debits, based on a guarded account's policy and the usage of its windows.
 *
 * <p>Uses {@code protocol.policy} and the ledger's daily sums; no actors or clocks. Older debits
 * that are summed up leave a window late, never early.
 */
package io.tallystick.account.policy;
