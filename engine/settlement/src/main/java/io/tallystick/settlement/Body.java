package io.tallystick.settlement;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchLimits;
import io.tallystick.batch.SideWriter;
import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The rows of one request, which are never split over several batches.
 *
 * @param kind type of the rows
 * @param rows 1 … {@link #ROWS_MAX}
 * @param records {@code rows} request records of 128 bytes each, little-endian; owned by the engine
 *     after submission
 * @param names names of accounts given by name, by row; null for rows without one; empty if there
 *     are none
 * @param balances whether each result should include the balances of both accounts
 * @param values other variable-length values, ascending by row and kind
 * @param submitter the authenticated sender; only its key's number is ordered
 */
public record Body(
    BodyKind kind,
    int rows,
    byte[] records,
    List<String> names,
    boolean balances,
    List<Value> values,
    Submitter submitter) {
  /** Maximum number of rows in a body, and of events in a batch. */
  public static final int ROWS_MAX = 8_190;

  public static final int RECORD_BYTES = 128;

  /** Approximate time for restarting a node. */
  private static final long UPGRADE_RETRY_MS = 10_000;

  /**
   * A variable-length value of a row.
   *
   * @param kind see {@link io.tallystick.protocol.member.ValueKind}
   */
  public record Value(int row, int kind, byte[] bytes) {}

  /**
   * @throws TallystickException {@code values_too_large} (TOO_LARGE) if the values do not fit into
   *     any batch
   */
  public Body {
    // Names alone never reach the limit, and counting their bytes would slow down every body.
    int bytes = values.isEmpty() ? 0 : sideBytes(names, values, submitter);
    if (bytes > BatchLimits.SIDE_BYTES_MAX) {
      throw SettlementError.VALUES_TOO_LARGE.error(
          "names, notes and signatures of one body can have at most "
              + BatchLimits.SIDE_BYTES_MAX
              + " bytes, including "
              + SideWriter.itemBytes(0)
              + " for each, but these have "
              + bytes
              + "; send the rows in several bodies");
    }
  }

  /** A body submitted without a key, and without values except names. */
  public Body(BodyKind kind, int rows, byte[] records, List<String> names, boolean balances) {
    this(kind, rows, records, names, balances, List.of(), Submitter.NOBODY);
  }

  /** The format that its rows require, see {@link BatchFormat#ofRows}. */
  public int rowsFormat() {
    int format = BatchFormat.ofRows(kind.wireNumber(), rows, records, 0);
    for (Value value : values) {
      format =
          Math.max(format, BatchFormat.ofValue(value.kind, value.bytes, 0, value.bytes.length));
    }
    return format;
  }

  /** The refusal of this body while a member of the group cannot read {@link #rowsFormat}. */
  public TallystickException rowsUnreadable() {
    return upgradeUnfinished(
        kind == BodyKind.TRANSFERS ? "blocks of guarded accounts" : "new participants");
  }

  /** The refusal of something that a member of the group cannot read yet. */
  public static TallystickException upgradeUnfinished(String what) {
    return ProtocolError.UPGRADE_UNFINISHED.retry(
        what
            + " can be stored once all nodes of the group run this release; GET /v1/status lists"
            + " those that do not",
        UPGRADE_RETRY_MS);
  }

  /** A copy with grants or the mark of a decision, which never come from a client. */
  public Body with(List<Value> grants) {
    List<Value> all = new ArrayList<>(values);
    all.addAll(grants);
    all.sort(Comparator.comparingInt(Value::row).thenComparingInt(Value::kind));
    return new Body(kind, rows, records, names, balances, all, submitter);
  }

  /** A copy with another submitter. */
  public Body by(Submitter other) {
    return new Body(kind, rows, records, names, balances, values, other);
  }

  /** Size of its items in a batch's side section. */
  public int sideBytes() {
    return sideBytes(names, values, submitter);
  }

  private static int sideBytes(List<String> names, List<Value> values, Submitter submitter) {
    int bytes = submitter.isNobody() ? 0 : SideWriter.itemBytes(SideKind.SUBMITTER_BYTES);
    for (String name : names) {
      bytes += name == null ? 0 : SideWriter.itemBytes(Id.nameBytes(name));
    }
    for (Value value : values) {
      bytes += SideWriter.itemBytes(value.bytes.length);
    }
    return bytes;
  }

  /** Memory that it uses while waiting, without names. */
  public int waitingBytes() {
    int bytes = records.length;
    for (Value value : values) {
      bytes += value.bytes.length;
    }
    return bytes;
  }
}
