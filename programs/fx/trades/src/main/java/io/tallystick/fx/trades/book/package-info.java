/**
 * Currency trades: their format, validation on capture, and matching. No side effects; time is an
 * argument.
 *
 * <p>Invariants: an id always denotes the same trade. Matches are one to one, with equal amounts on
 * both sides. A final state never changes.
 */
package io.tallystick.fx.trades.book;
