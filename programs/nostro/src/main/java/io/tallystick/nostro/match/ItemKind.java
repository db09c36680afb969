package io.tallystick.nostro.match;

/** Why an item is open, and the commands that end it. */
public enum ItemKind {
  /** Money in suspense. */
  UNIDENTIFIED("assign, match or return"),
  /** A statement's line whose money may be booked already. */
  HELD_LINE("match, accept or assign"),
  /** A notice that may repeat another report. */
  HELD_NOTICE("dismiss or accept"),
  /** A booked payment that the statement of its day lacks. */
  UNCONFIRMED("match or dismiss"),
  /** The booked lines do not lead to a closing balance, or a number, page or day is skipped. */
  GAP("import, or else assign"),
  /** A day whose statements contradict or may repeat each other. */
  CONFLICT("dismiss or accept"),
  /** A statement that lacks pages, or whose load was interrupted. */
  INCOMPLETE("import, or else dismiss"),
  /** A payment order whose fate is in doubt. */
  ORDER("reject or confirm"),
  /** Members' money differs from the bank's balance by more than all other items. */
  DIFFERENCE("assign"),
  /** An entry of a bank's counterparty that settles no receivable or payable. */
  UNAPPLIED("fx receipt apply, repay or write-off"),
  /** A statement that has missed the account's schedule. */
  OVERDUE("bank import"),
  /** A manual pay-in that the statements should have had by now. */
  OVERDUE_PAY_IN("reopen");

  private final String commands;

  ItemKind(String commands) {
    this.commands = commands;
  }

  String commands() {
    return commands;
  }
}
