package io.tallystick.fx.trades.event;

import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;

/** Tables came into force. It names the versions of all tables, including the unchanged ones. */
public record TablesChanged(TableVersions versions) implements Event {
  public static TablesChanged of(TransferRow row) {
    return new TablesChanged(TableVersions.parse(row.note()));
  }

  /**
   * @param number of the change, from 1
   */
  public static Id id(int number) {
    return new Ids().of("tables/" + number);
  }

  public Posting posting(int number) {
    return Posting.of(id(number), code(), Accounts.none()).with(note());
  }

  @Override
  public int code() {
    return Code.TABLES;
  }

  @Override
  public String note() {
    return versions.toString();
  }

  @Override
  public String text() {
    return "Tables were loaded. These are in force: "
        + String.join(", ", versions.byTable().keySet())
        + '.';
  }
}
