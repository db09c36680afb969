package io.tallystick.cards.scheme.event.table;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;

/**
 * A version of a table came into force.
 *
 * @param table such as {@code members}
 * @param sha256 of the table's text, in hex
 * @param number of the change of this table, from 1; of two concurrent changes, one succeeds
 */
public record TableChanged(String table, String sha256, int number, String who) implements Event {
  public static TableChanged of(TransferRow row) {
    // TABLE SHA256 loaded by WHO
    String[] words = row.note().split(" ", 5);
    return new TableChanged(words[0], words[1], row.data().data32(), words[4]);
  }

  public static Id id(String table, int number) {
    return new Ids().of("table-in-force/" + table + '/' + number);
  }

  /**
   * @param tableNumber the table's number in the ledger
   */
  public Posting posting(int tableNumber) {
    return Posting.of(id(table, number), code(), Accounts.none())
        .with(new UserData(TablePartStored.version(sha256), tableNumber, number))
        .with(note());
  }

  @Override
  public int code() {
    return Code.TABLE;
  }

  @Override
  public String note() {
    return table + ' ' + sha256 + " loaded by " + who;
  }

  @Override
  public String text() {
    return who + " loaded version " + number + " of the table " + table + '.';
  }
}
