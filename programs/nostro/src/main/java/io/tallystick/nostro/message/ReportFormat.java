package io.tallystick.nostro.message;

/** Statements of different formats may report the same payments. The names are stored. */
public enum ReportFormat {
  /** Any MT message that is not marked as an MT950. */
  MT("MT940"),
  MT950("MT950"),
  ISO("camt.053"),
  /** Releases up to 0.7 did not store a statement's format. */
  UNKNOWN("0.7 or earlier");

  private final String statement;

  ReportFormat(String statement) {
    this.statement = statement;
  }

  /** The name of its statements. */
  public String statement() {
    return statement;
  }
}
