package io.tallystick.campaign.history;

/** Receives the contents of a record file in the order of writing. */
interface RecordVisitor {
  /**
   * A new body, before its first attempt.
   *
   * @param rowsPosition position of its rows in the file
   */
  void body(ClientBody body, long nanos, long rowsPosition);

  /** A complete response with any status. There are no rows unless it is 200. */
  void answered(long body, long nanos, int status, AnswerRows rows);

  /** An attempt that ended without a response: its outcome is unknown. */
  void lost(long body, long nanos);

  /** An action of the campaign. */
  void note(long nanos, String text);
}
