package io.tallystick.nostro.desk;

import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Posting;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** The money of one pay-out in the accounts of a program. */
public interface MemberPayment {

  /** Refuses a pay-out without sufficient funds, before its order is approved. */
  void refuseUnfunded();

  /**
   * The part of a nostro account's cash that this pay-out may take, in minor units. A program can
   * keep cash back for others that come first.
   */
  default long freeCash(long cash) {
    return cash;
  }

  /** Moves the money, in one chain with the records of its order or advice. */
  void move(List<Posting> records);

  /** What the approver of its order reads besides the order. */
  default Evidence evidence() {
    return Evidence.NONE;
  }

  /** The settlement date that its order states if it is booked now; empty for the booking's day. */
  default Optional<LocalDate> settlementDate() {
    return Optional.empty();
  }

  /** The references by which the payee knows this payment. Its order quotes the first, if any. */
  default List<String> quotes() {
    return List.of();
  }
}
