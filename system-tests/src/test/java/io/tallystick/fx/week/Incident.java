package io.tallystick.fx.week;

/** A real exception. Each entitles the desk to one command and one approval. */
enum Incident {
  /** Its MT300 never arrives. */
  NO_CONFIRMATION("F", "trade affirm"),
  /** Its MT300 names another agent than our table. */
  OTHER_AGENT("G", "trade accept"),
  /** An agent deducts USD 15.00. */
  CHARGE("H", "fixing write-off"),
  /** It pays the day's euros in one sum, without a reference. */
  LUMP_SUM("I", "receipt apply"),
  /** One payment comes a day late. Each working day on which it is overdue counts. */
  LATE_PAYMENT("J", "fixing release"),
  /** Its book lacks a deal, so its MT370 differ. It agrees our net by telephone. */
  WRONG_ADVICE("C", "fixing agree"),
  /** A paid deal is booked again, and the nostro bank can still cancel the order. */
  RECALLED_DEAL("N", "bank order"),
  /** The same, but the counterparty keeps the money for the new deal. */
  SET_OFF_DEAL("N", "fixing set-off"),
  /** Its agent returns an order, less USD 15.00. */
  RETURN("O", "fixing pay");

  final String bank;
  final String command;

  Incident(String bank, String command) {
    this.bank = bank;
    this.command = command;
  }
}
