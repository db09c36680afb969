package io.tallystick.nostro.desk;

import io.tallystick.program.ledger.Evidence;
import io.tallystick.program.ledger.Posting;
import java.util.List;

/** The money of one pay-out in the accounts of a program. */
public interface MemberPayment {
  /** Whether the money has already moved, with or without an order. */
  boolean isDone();

  /** Refuses a pay-out without sufficient funds, before its order is approved. */
  void refuseUnfunded();

  /** Moves the money, linked to the first rows of its order. */
  void move(List<Posting> order);

  /** What the approver of its order reads besides the order. */
  default Evidence evidence() {
    return Evidence.NONE;
  }
}
