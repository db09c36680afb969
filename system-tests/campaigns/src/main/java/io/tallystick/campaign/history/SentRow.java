package io.tallystick.campaign.history;

import java.util.Arrays;

/** The first row sent with an id, and what happened to the id. */
final class SentRow {
  /** Record number of a row that is not settled. */
  static final long NOT_SETTLED = -1;

  /** No response has reported this id as created or burnt. */
  static final long UNCLAIMED = 0;

  private static final int COMPARED_BYTES = 120;

  /** Number of the first body with this id. */
  final long body;

  private final byte[] records;
  private final int at;

  /** The request as settled, or null. */
  byte[] settledRequest;

  long settledNumber = NOT_SETTLED;
  long settledHeight;
  long settledTimestamp;
  int settledResult;

  /** The body whose response reported that it created or burnt the id. */
  long claimedBy = UNCLAIMED;

  SentRow(long body, byte[] records, int at) {
    this.body = body;
    this.records = records;
    this.at = at;
  }

  boolean settled() {
    return settledNumber != NOT_SETTLED;
  }

  boolean created() {
    return settled() && settledResult == 0;
  }

  boolean burnt() {
    return settled() && settledResult != 0;
  }

  /** Whether the settled request equals this one, apart from the timestamp that the server sets. */
  boolean settledAs(byte[] request, int requestAt) {
    return Arrays.equals(
        settledRequest, 0, COMPARED_BYTES, request, requestAt, requestAt + COMPARED_BYTES);
  }

  boolean sentAs(byte[] request, int requestAt) {
    return Arrays.equals(
        records, at, at + COMPARED_BYTES, request, requestAt, requestAt + COMPARED_BYTES);
  }

  byte[] records() {
    return records;
  }

  int at() {
    return at;
  }
}
