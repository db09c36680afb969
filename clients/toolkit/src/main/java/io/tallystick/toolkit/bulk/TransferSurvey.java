package io.tallystick.toolkit.bulk;

import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.protocol.Id;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import io.tallystick.toolkit.bulk.HeldRows.Reason;
import io.tallystick.toolkit.bulk.RepeatedKeys.Entry;
import java.io.Closeable;
import java.io.IOException;

/**
 * Checks that need a whole file of transfers: duplicate ids, accounts spelled in two ways, and
 * missing accounts.
 */
final class TransferSurvey implements Closeable {
  private static final Reason MISSING =
      new Reason(
          "not_found",
          "this account does not exist; the transfer was not sent and its id is still free: create"
              + " the account or correct the row, then import again");

  private final Held held;
  private final MissingIds missing;
  private final SeenTexts seen = new SeenTexts();
  private final RepeatedKeys ids = new RepeatedKeys();
  private final Spellings spellings = new Spellings();

  private TransferSurvey(LedgerClient ledger, Held held) {
    this.held = held;
    this.missing = new MissingIds(ledger, held, MISSING);
  }

  /**
   * Reads the whole file.
   *
   * @param held collects ids to hold back
   */
  static void of(TableReader table, LedgerClient ledger, Held held) throws IOException {
    try (TransferSurvey survey = new TransferSurvey(ledger, held)) {
      for (Row row = table.next(); row != null; row = table.next()) {
        survey.see(row);
      }
      survey.finish();
    }
  }

  private void see(Row row) throws IOException {
    try {
      String text = row.text(TransferColumns.ID);
      if (!text.isEmpty()) {
        Id id = Id.parse(text, Id.OPERATOR);
        boolean mayBeCut = TransferContent.mayBeCut(text, id);
        ids.add(id, mayBeCut ? row.line() : TransferContent.hash(row), row.line());
      }
      seeAccount(row.text(TransferColumns.DEBIT), row.line());
      seeAccount(row.text(TransferColumns.CREDIT), row.line());
    } catch (TallystickException e) {
      if (e.field() == null) {
        throw e;
      }
      // The row is rejected, with its reason, when it is read.
    }
  }

  private void seeAccount(String account, long line) throws IOException {
    if (!account.isEmpty() && seen.isNew(account)) {
      Id id = Id.parse(account, Id.OPERATOR);
      spellings.see(account, id, line);
      missing.see(account, id);
    }
  }

  private void finish() throws IOException {
    ids.forEach((id, one, other) -> held.transfers().hold(id, repeated(id, one, other)));
    spellings.holdTo(held.accounts());
    missing.finish();
  }

  /** Rows with the same id and content are one transfer, which settles once. */
  private static Reason repeated(Id id, Entry one, Entry other) {
    String why =
        TransferContent.mayBeCut(id.toDecimal(), id)
            ? "may be two payments: spreadsheets replace the last digits of long numbers with zeros"
            : "different contents";
    return new Reason(
        "repeated",
        String.format(
            "lines %d and %d have the same id, and %s. Give each its own id, or remove one",
            one.line(), other.line(), why));
  }

  @Override
  public void close() throws IOException {
    try (ids;
        spellings) {
      // Closing both deletes their temporary files.
    }
  }
}
