package io.tallystick.cards.statement;

import io.tallystick.cards.file.CardNumbers;
import io.tallystick.cards.file.CardRanges;
import io.tallystick.cards.file.DisputeRecord;
import io.tallystick.cards.file.Field;
import io.tallystick.cards.file.RecordNote;
import io.tallystick.program.ledger.Settled;
import io.tallystick.tables.TableWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Writes every transfer of a position as a row of CSV, with the fields of its record. */
public final class RecordTable {
  private static final List<Field> FIELDS =
      List.of(
          Field.ARN,
          Field.REVERSAL,
          Field.CARD,
          Field.DATE,
          Field.MCC,
          Field.MERCHANT,
          Field.TERMINAL,
          Field.NAME,
          Field.CITY,
          Field.COUNTRY,
          Field.ENTRY,
          Field.AUTHORISATION,
          Field.NETWORK_ID,
          Field.RRN,
          Field.TEXT);

  private final TableWriter out;
  private final StatementHead head;
  private final CardRanges ranges;

  /**
   * Writes the column names.
   *
   * @param ranges their cards are masked in free text, since stored notes may lack these masks
   */
  public RecordTable(TableWriter out, StatementHead head, CardRanges ranges) throws IOException {
    this.ranges = ranges;
    this.out = out;
    this.head = head;
    List<String> columns =
        new ArrayList<>(List.of("transfer", "kind", "counterparty", "amount", "currency"));
    FIELDS.forEach(field -> columns.add(field.wireName()));
    out.row(columns.toArray(String[]::new));
  }

  /** Adds a transfer. Its amount is negative if it debited the member. */
  public void add(Settled settled, Entry entry) throws IOException {
    List<String> cells =
        new ArrayList<>(
            List.of(
                settled.id().toReference(),
                entry.kind(),
                entry.counterparty(),
                head.decimal(entry.amount()),
                head.currency()));
    FIELDS.forEach(field -> cells.add(cell(settled.note(), field)));
    out.row(cells.toArray(String[]::new));
  }

  private String cell(String note, Field field) {
    if (RecordNote.isRecord(note)) {
      String text = RecordNote.field(note, field);
      return field.isFreeText() ? CardNumbers.maskIssued(text, ranges) : text;
    }
    if (!DisputeRecord.isNote(note) || (field != Field.ARN && field != Field.TEXT)) {
      return "";
    }
    DisputeRecord step = DisputeRecord.ofNote(note, 0);
    String text = CardNumbers.maskIssued(step.text(), ranges);
    return field == Field.ARN
        ? step.arn()
        : String.join(" ", "case", step.reference(), step.stage().wireName(), text).strip();
  }
}
