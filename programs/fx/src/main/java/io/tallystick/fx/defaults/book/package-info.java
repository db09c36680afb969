/**
 * Rules for a bank that does not pay: its standing, operators' orders, and how scarce funds and
 * losses are shared. Uses {@code fx.trade}, {@code fx.net} and {@code fx.risk}. Pure.
 */
package io.tallystick.fx.defaults.book;
