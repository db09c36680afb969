package io.tallystick.toolkit.bulk;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import java.io.IOException;

/** Checks that need a whole file of accounts. */
final class AccountSurvey {
  private AccountSurvey() {}

  /** Holds back accounts that the file spells in two ways. */
  static void of(TableReader table, HeldRows held) throws IOException {
    try (Spellings spellings = new Spellings()) {
      for (Row row = table.next(); row != null; row = table.next()) {
        try {
          String account = row.text(AccountColumns.ACCOUNT);
          if (!account.isEmpty()) {
            Id id = Id.parse(account, Id.OPERATOR);
            spellings.see(account, id, row.line());
          }
        } catch (TallystickException e) {
          if (e.field() == null) {
            throw e;
          }
          // The row is rejected, with its reason, when it is read.
        }
      }
      spellings.holdTo(held);
    }
  }
}
