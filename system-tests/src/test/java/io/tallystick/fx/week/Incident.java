package io.tallystick.fx.week;

/**
 * A real exception. Each has its own counterparty, and entitles the desk to one command and one
 * approval.
 */
enum Incident {
  /** Its MT300 never arrives. */
  NO_CONFIRMATION("F", "trade affirm"),
  /** Its MT300 names another agent than our table. */
  OTHER_AGENT("G", "trade accept"),
  /** An agent deducts USD 15.00. */
  CHARGE("H", "fixing write-off"),
  /** It pays the day's euros in one sum, without a reference. */
  LUMP_SUM("I", "receipt apply"),
  /** One payment comes a day late. */
  LATE_PAYMENT("J", "fixing release"),
  /** Its MT370 has a wrong amount. It agrees ours by telephone. */
  WRONG_ADVICE("C", "fixing agree");

  final String bank;
  final String command;

  Incident(String bank, String command) {
    this.bank = bank;
    this.command = command;
  }
}
