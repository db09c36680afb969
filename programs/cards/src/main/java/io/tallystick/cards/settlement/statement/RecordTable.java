package io.tallystick.cards.settlement.statement;

import io.tallystick.cards.scheme.event.clearing.DisputePayment;
import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.file.CardNumbers;
import io.tallystick.cards.scheme.file.CardRanges;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordLine;
import io.tallystick.program.ledger.Settled;
import io.tallystick.tables.TableWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
    Optional<RecordCleared> record = RecordCleared.read(settled);
    Optional<DisputePayment> dispute = DisputePayment.read(settled);
    for (Field field : FIELDS) {
      cells.add(
          record.isPresent()
              ? cell(record.get().line(), field)
              : dispute.map(payment -> cell(payment.record(), field)).orElse(""));
    }
    out.row(cells.toArray(String[]::new));
  }

  private String cell(RecordLine line, Field field) {
    String text = line.field(field);
    return field.isFreeText() ? CardNumbers.maskIssued(text, ranges) : text;
  }

  private String cell(DisputeRecord step, Field field) {
    if (field != Field.ARN && field != Field.TEXT) {
      return "";
    }
    String text = CardNumbers.maskIssued(step.text(), ranges);
    return field == Field.ARN
        ? step.arn()
        : String.join(" ", "case", step.reference(), step.stage().wireName(), text).strip();
  }
}
