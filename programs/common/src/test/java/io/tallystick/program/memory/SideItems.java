package io.tallystick.program.memory;

import io.tallystick.ledger.ValuesBeside;
import io.tallystick.protocol.Names;
import io.tallystick.settlement.Body;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The names and notes of a body, as the ledger reads them from a log entry. */
final class SideItems implements Names {
  private final List<byte[]> names;
  private final ValuesBeside values = new ValuesBeside();

  /**
   * @param names by row; empty if no row has one
   * @param values ascending by row and kind
   */
  SideItems(List<String> names, List<Body.Value> values) {
    this.names = names.stream().map(name -> name.getBytes(StandardCharsets.UTF_8)).toList();
    values.forEach(value -> this.values.add(value.row(), value.kind(), value.bytes()));
  }

  /** One value of the first row. */
  static SideItems of(int kind, byte[] value) {
    return new SideItems(List.of(), List.of(new Body.Value(0, kind, value)));
  }

  @Override
  public int length(int row) {
    return names.isEmpty() ? 0 : names.get(row).length;
  }

  @Override
  public void copy(int row, byte[] into, int offset) {
    System.arraycopy(names.get(row), 0, into, offset, length(row));
  }

  @Override
  public byte[] value(int row, int kind) {
    return values.get(row, kind);
  }
}
