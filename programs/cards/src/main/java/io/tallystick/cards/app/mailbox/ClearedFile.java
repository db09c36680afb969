package io.tallystick.cards.app.mailbox;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Result of clearing a file.
 *
 * @param member the sender; empty if the file does not name it
 * @param sequence number of the member's file; 0 if it is missing or another member's
 * @param accepted records that were cleared
 * @param rejects records that were not, by code
 * @param refused code of the refusal of the whole file, or empty
 * @param repeated whether the same file had a result before, and the ledger still had it
 */
public record ClearedFile(
    String member,
    int sequence,
    long accepted,
    SortedMap<String, Long> rejects,
    String refused,
    boolean repeated) {
  public ClearedFile {
    rejects = Collections.unmodifiableSortedMap(new TreeMap<>(rejects));
  }

  /** A file that was refused as a whole. */
  static ClearedFile refused(String member, int sequence, String code) {
    return new ClearedFile(member, sequence, 0, new TreeMap<>(), code, false);
  }

  /** Number of records that were not cleared. */
  public long rejected() {
    return rejects.values().stream().mapToLong(Long::longValue).sum();
  }
}
