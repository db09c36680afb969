/**
 * The desk's steps. Each is a linked chain that begins with the next step number, so that two desks
 * never act on the same view. Uses {@code fx.desk.history}, {@code fx.ledger} and {@code
 * program.ledger}.
 */
package io.tallystick.fx.desk.turn;
