package io.tallystick.fx.tables;

import io.tallystick.fx.ledger.TableVersions;
import io.tallystick.fx.load.DeskTables;
import java.util.Map;
import java.util.Optional;

/**
 * Tables to be put in force.
 *
 * @param texts CSV by table name
 * @param before versions in force until then
 * @param inForce the tables of these versions; empty if there are none
 */
public record NewTables(
    Map<String, String> texts, TableVersions before, Optional<DeskTables> inForce) {
  /** No change to the tables in force. */
  public static final NewTables NONE =
      new NewTables(Map.of(), TableVersions.NONE, Optional.empty());
}
