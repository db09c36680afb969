package io.tallystick.rehearsal.bilateral;

/** The requirements of two desks that settle with each other. */
enum Check {
  /** At the end, the cash between two banks is the sum of their live deals, less write-offs. */
  CASH_EQUALS_TRADES,
  /** Each order is one open payable, and the bank never has orders for more than all payables. */
  PAID_ONCE,
  /** A fixing is the sum of trades that a message or two people have confirmed. */
  ONLY_CONFIRMED_TRADES,
  /** A net is paid only if standing advices or two people have agreed it. */
  ONLY_AGREED_NETS,
  /** No order exceeds the limit or goes to an overdue counterparty without a release. */
  RISK_IS_LIMITED,
  /** No order is booked between a stop of its counterparty and an approved resumption. */
  STOPS_HOLD,
  /** A currency's orders of a value date never exceed its approved runs. */
  ONLY_APPROVED_RUNS,
  /** Every open payable has an order, a request or a task. */
  PAYABLES_ARE_ATTENDED,
  /** Once the faults stop, the offered remedies end every task. Nothing sound is refused. */
  WINDS_UP,
  /** At the end, each nostro account reconciles, and has the bank's balance. */
  NOSTROS_RECONCILE,
  /** Every note on the ledgers parses as an event, which prints the same note. */
  NOTES_ARE_EVENTS;

  /** Ends the run unless a condition holds. */
  void that(boolean holds, String format, Object... arguments) {
    if (!holds) {
      throw new Violation(this, format.formatted(arguments));
    }
  }

  /** A check has failed. */
  static final class Violation extends AssertionError {
    private static final long serialVersionUID = 1L;

    final Check check;

    Violation(Check check, String message) {
      super(check + ": " + message);
      this.check = check;
    }
  }
}
