/**
 * Reads foreign exchange confirmations (SWIFT MT300) as messages of the desk. Prowide parses the
 * fields. Uses {@code fx.trade} and {@code fx.load}.
 */
package io.tallystick.fx.swift;
