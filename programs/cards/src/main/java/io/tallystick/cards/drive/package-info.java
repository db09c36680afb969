/**
 * A simulated acquirer that sends authorisations on a fixed schedule, for measurements and the
 * demonstration. It keeps card numbers in memory, so it is for test cards only.
 */
package io.tallystick.cards.drive;
