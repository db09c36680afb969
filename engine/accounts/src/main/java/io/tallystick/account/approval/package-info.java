/**
 * Rules for approvals: who can approve, which approvals still count, and what is signed.
 *
 * <p>Uses {@code participant} and {@code protocol}; no actors or clocks. An approval counts only
 * while its key can approve. Keys that replaced one another count as one person.
 */
package io.tallystick.account.approval;
