/**
 * The events of clearing: files, their records, disputes, and the findings of the audit.
 *
 * <p>The audit and the approver's page also meet notes that someone with the program's key has made
 * up. So each {@code read} returns nothing for a malformed note, where {@code of} fails.
 */
package io.tallystick.cards.scheme.event.clearing;
