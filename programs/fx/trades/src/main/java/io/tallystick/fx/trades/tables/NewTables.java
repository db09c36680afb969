package io.tallystick.fx.trades.tables;

import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.program.approval.GuardedChange;
import java.util.Map;
import java.util.Optional;

/**
 * Tables to be put in force.
 *
 * @param texts CSV by table name
 * @param before versions in force until then
 * @param inForce the tables of these versions; empty if there are none
 * @param banks the change of nostros and settlement instructions
 */
public record NewTables(
    Map<String, String> texts,
    TableVersions before,
    Optional<DeskTables> inForce,
    GuardedChange banks) {
  /** No change to the tables in force. */
  public static final NewTables NONE =
      new NewTables(Map.of(), TableVersions.NONE, Optional.empty());

  public NewTables(Map<String, String> texts, TableVersions before, Optional<DeskTables> inForce) {
    this(texts, before, inForce, GuardedChange.NONE);
  }

  public NewTables with(GuardedChange ofBanks) {
    return new NewTables(texts, before, inForce, ofBanks);
  }
}
