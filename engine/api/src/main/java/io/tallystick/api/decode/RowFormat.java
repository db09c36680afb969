package io.tallystick.api.decode;

import io.tallystick.settlement.BodyKind;
import java.io.IOException;

/**
 * The fields of one type of row. An instance keeps state between the fields of a row, and is used
 * for a single body.
 */
interface RowFormat {
  /** Result of {@link #field(String)} for an unknown name. */
  int NO_FIELD = -1;

  BodyKind kind();

  /** The number of a field, from 0 to 62, or {@link #NO_FIELD}. */
  int field(String name);

  /** The names of all fields, by number. */
  String[] fieldNames();

  /** Reads the current value, which is not null, into the row's record. */
  void read(int field, RowInput in) throws IOException;

  /**
   * Completes a row: checks required fields and derives others.
   *
   * @param given bit {@code n} is set if field {@code n} is present and not null
   */
  void finish(RowInput in, long given);
}
