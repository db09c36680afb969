/**
 * Rules for a bank that does not pay: its standing, operators' orders, and how scarce funds and
 * losses are shared. Pure.
 */
package io.tallystick.fx.club.defaults.book;
