package io.tallystick.recovery.verify;

import java.util.List;

/**
 * Result of a verification.
 *
 * @param localHeight last valid height in the local store
 * @param localHash its header hash as 64 hex digits; empty at height 0
 * @param records number of records verified in the local store
 * @param bytes bytes read from the local store
 * @param localMs duration for the local store
 * @param journalHeight last valid height in Cassandra, or {@link #JOURNAL_LEFT_OUT}, {@link
 *     #JOURNAL_LOGIN_REFUSED} or {@link #JOURNAL_AWAY}
 * @param journalMs duration for the journal
 * @param ledgers totals by ledger, recomputed from the records
 * @param damages all damage found, in order; empty if there is none
 * @param notes further messages, such as the journal's lag
 */
public record VerifyReport(
    long localHeight,
    String localHash,
    long records,
    long bytes,
    long localMs,
    long journalHeight,
    long journalMs,
    List<LedgerTotals> ledgers,
    List<Damage> damages,
    List<String> notes) {
  /** Journal height if Cassandra was excluded. */
  public static final long JOURNAL_LEFT_OUT = -1;

  /** Journal height if Cassandra did not respond, or failed before the end. */
  public static final long JOURNAL_AWAY = -2;

  /** Journal height if Cassandra refused the login. */
  public static final long JOURNAL_LOGIN_REFUSED = -3;

  public VerifyReport {
    ledgers = List.copyOf(ledgers);
    damages = List.copyOf(damages);
    notes = List.copyOf(notes);
  }

  /** Whether all verified data is intact. */
  public boolean intact() {
    return damages.isEmpty();
  }

  /** Whether the journal should have been verified but was unavailable. */
  public boolean journalAway() {
    return journalHeight == JOURNAL_AWAY || isLoginRefused();
  }

  public boolean isLoginRefused() {
    return journalHeight == JOURNAL_LOGIN_REFUSED;
  }

  /** Totals over all accounts of a ledger in minor units, as decimal digits (128 bits). */
  public record LedgerTotals(
      int number,
      String code,
      int scale,
      String debitsPending,
      String debitsPosted,
      String creditsPending,
      String creditsPosted) {}

  /**
   * Damaged data.
   *
   * @param height the first bad height
   * @param place file name, or journal unit
   * @param firstByte first byte of the range that contains the change; -1 if unknown
   * @param lastByte last byte of that range; -1 if unknown
   * @param code stable name of the failed check, such as {@code record_checksum} or {@code
   *     hash_link}
   * @param message expected and actual values
   */
  public record Damage(
      long height, String place, long firstByte, long lastByte, String code, String message) {}
}
