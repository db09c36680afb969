package io.tallystick.rehearsal;

import io.tallystick.nostro.simulator.BankBooking;
import java.time.Instant;
import java.util.Optional;

/** An entry in the settlement bank's book, with the truth behind it. */
final class BankEntry {
  /** Why the bank has booked it. */
  enum Cause {
    /** A member's payment, whether or not the entry shows who paid. */
    PAYMENT,
    /** A payment of somebody who is no member. */
    STRAY,
    CHARGE,
    REVERSAL,
    ORDER,
    RETURN,
    /** One side of the transfer after a draw on collateral. */
    DRAW
  }

  final BankBooking booking;
  final Cause cause;

  /** Whose money it is; empty for that of a stranger. For a draw, its reference. */
  final String owner;

  /** When the program could first know of it, by a file or through the clerk. */
  Instant reported = Instant.MAX;

  /** When the program had loaded a file with it. */
  Instant loaded = Instant.MAX;

  /** The reversal of a credit, or the credit of a reversal. */
  Optional<BankEntry> opposite = Optional.empty();

  /** Whether the clerk has asked to record it as a manual pay-in. */
  boolean isTyped;

  BankEntry(BankBooking booking, Cause cause, String owner) {
    this.booking = booking;
    this.cause = cause;
    this.owner = owner;
  }

  /** Minor units, negative for a debit. */
  long amount() {
    return booking.signed();
  }

  /** The text in the bank's reports, and the reference of its manual pay-in. */
  String name() {
    return booking.text();
  }

  boolean isPaymentOf(String member) {
    return cause == Cause.PAYMENT && owner.equals(member) && opposite.isEmpty();
  }

  void reportAt(Instant time) {
    reported = time.isBefore(reported) ? time : reported;
  }
}
