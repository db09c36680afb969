/**
 * Payment versus payment among members who prefund. {@code net} derives what they pay in, {@code
 * funding} records those payments, {@code settle} moves both legs within the tests of {@code risk},
 * and {@code day} closes the value date. {@code defaults} deals with a bank that does not pay.
 * Begin at {@code desk.ClubDesk}.
 */
package io.tallystick.fx.club;
