package io.tallystick.settlement;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.SideReader;
import io.tallystick.batch.SideWriter;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.Notes;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.settlement.Body.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The side items of transfers that stay with them while they wait for approvals: names, notes,
 * fulfilments, and the mark of an agent's decision (docs/reference/record-layouts.md#side-section).
 *
 * @param names by row, null for rows without one; empty if no row has one
 * @param values the other items, ascending by row and kind
 */
public record Annotations(List<String> names, List<Value> values) {
  public static final Annotations NONE = new Annotations(List.of(), List.of());

  private static final byte[] NO_BYTES = new byte[0];

  /** The annotations of a body, without its grants. */
  public static Annotations of(Body body) {
    return new Annotations(
        body.names(),
        body.values().stream().filter(value -> value.kind() != SideKind.GRANT).toList());
  }

  /** Combines the annotations with records to a body, without balances. */
  public Body beside(byte[] records, Submitter submitter) {
    int rows = records.length / Body.RECORD_BYTES;
    return new Body(BodyKind.TRANSFERS, rows, records, names, false, values, submitter);
  }

  /** The note of a row, as in responses; null if it has none. */
  public String note(int row) {
    return values.stream()
        .filter(value -> value.row() == row && value.kind() == SideKind.NOTE)
        .map(value -> new String(value.bytes(), StandardCharsets.UTF_8))
        .findFirst()
        .orElse(null);
  }

  /** Whether a node has marked the first row as an agent's decision. */
  public boolean marksDecision() {
    return values.stream().anyMatch(value -> value.kind() == SideKind.DECISION);
  }

  /** The concatenated items; empty if there are none. */
  public byte[] bytes() {
    if (names.isEmpty() && values.isEmpty()) {
      return NO_BYTES;
    }
    SideWriter out = new SideWriter();
    int added = 0;
    for (int row = 0; row < names.size(); row++) {
      if (names.get(row) != null) {
        out.addName(row, names.get(row));
      }
      while (added < values.size() && values.get(added).row() == row) {
        add(out, values.get(added++));
      }
    }
    values.subList(added, values.size()).forEach(value -> add(out, value));
    return Arrays.copyOf(out.bytes(), out.length());
  }

  private static void add(SideWriter out, Value value) {
    out.add(value.kind(), value.row(), value.bytes(), 0, value.bytes().length);
  }

  /**
   * Decodes items.
   *
   * @param rows number of rows in the body
   * @throws TallystickException INVALID ({@code annotations_malformed}, {@code note_malformed})
   */
  public static Annotations read(byte[] bytes, int offset, int length, int rows) {
    if (length == 0) {
      return NONE;
    }
    SideReader side =
        SideReader.of(bytes, offset, length, rows).orElseThrow(Annotations::malformed);
    String[] names = new String[rows];
    boolean anyName = false;
    List<Value> values = new ArrayList<>();
    while (side.next()) {
      if (side.kind() == SideKind.NAME) {
        names[side.index()] = side.text();
        anyName = true;
      } else if (side.kind() == SideKind.NOTE) {
        values.add(new Value(side.index(), SideKind.NOTE, note(side)));
      } else if (side.kind() == SideKind.DECISION
          || (side.kind() == SideKind.FULFILMENT && side.valueBytes() == Escrows.CONDITION_BYTES)) {
        values.add(new Value(side.index(), side.kind(), side.value()));
      } else {
        throw malformed();
      }
    }
    return new Annotations(
        anyName ? Collections.unmodifiableList(Arrays.asList(names)) : List.of(), values);
  }

  private static byte[] note(SideReader side) {
    byte[] note = side.value();
    if (!Notes.acceptable(note)) {
      throw ProtocolError.NOTE_MALFORMED.field("note", null, side.index(), Notes.RULE);
    }
    return note;
  }

  /** The refusal of items that a client must not send. */
  public static TallystickException malformed() {
    return SettlementError.ANNOTATIONS_MALFORMED.error(
        "After the records only names, notes and 32-byte fulfilments are allowed, in the order of"
            + " their rows.");
  }
}
