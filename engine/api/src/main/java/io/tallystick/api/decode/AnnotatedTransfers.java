package io.tallystick.api.decode;

import io.tallystick.api.error.ApiError;
import io.tallystick.base.LittleEndian;
import io.tallystick.batch.BatchLimits;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.Annotations;
import io.tallystick.settlement.Body;
import java.util.Arrays;
import java.util.List;

/**
 * Decodes the second binary form of transfers (little-endian): u32 rows, u32 zero, the 128-byte
 * request records, then names, notes and fulfilments as items of a side section
 * (docs/reference/record-layouts.md).
 */
public final class AnnotatedTransfers {
  private static final int HEAD_BYTES = 2 * Integer.BYTES;

  /** Maximum length of a body. */
  public static final int BYTES_MAX =
      HEAD_BYTES + BinaryTransfers.BYTES_MAX + BatchLimits.SIDE_BYTES_MAX;

  private AnnotatedTransfers() {}

  /**
   * Derives the ids of rows with a name. Such a row must not have another id, or it would be shown
   * under a wrong name.
   */
  private static void ids(byte[] records, List<String> names, String scope) {
    for (int row = 0; row < names.size(); row++) {
      String name = names.get(row);
      if (name == null) {
        continue;
      }
      int at = row * Body.RECORD_BYTES;
      boolean other =
          (TransferRequest.idHigh(records, at) | TransferRequest.idLow(records, at)) != 0;
      if (other || Id.form(name) == Id.Form.INTERNAL) {
        throw ProtocolError.ID_MALFORMED.field(
            "id", name, row, "must be zero in a row with a name, which cannot be an internal id");
      }
      Id id = Id.parseNew(name, scope);
      TransferRequest.id(records, at, id.high(), id.low());
    }
  }

  /**
   * Decodes a body. What records cannot represent is refused as in {@link BinaryTransfers#check};
   * missing rows are {@code body_incomplete}, invalid annotations {@code annotations_malformed} or
   * {@code note_malformed} (INVALID).
   */
  public static Body read(byte[] body, Submitter submitter) {
    long rows = body.length < HEAD_BYTES ? 0 : LittleEndian.getUnsignedInt(body, 0);
    if (rows > Body.ROWS_MAX) {
      throw BinaryTransfers.tooManyRows();
    }
    int end = HEAD_BYTES + (int) rows * Body.RECORD_BYTES;
    if (body.length < end || LittleEndian.getInt(body, Integer.BYTES) != 0) {
      throw ApiError.BODY_INCOMPLETE.error(
          "The body must start with the number of its rows and zero, 4 bytes each, followed by the"
              + " rows.");
    }
    byte[] records = Arrays.copyOfRange(body, HEAD_BYTES, end);
    BinaryTransfers.check(records);
    Annotations annotations = Annotations.read(body, end, body.length - end, (int) rows);
    if (annotations.marksDecision()) {
      throw Annotations.malformed();
    }
    BinaryTransfers.scope(records, submitter.scope());
    ids(records, annotations.names(), submitter.scope());
    return annotations.beside(records, submitter);
  }
}
