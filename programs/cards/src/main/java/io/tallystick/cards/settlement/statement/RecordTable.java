package io.tallystick.cards.settlement.statement;

import io.tallystick.cards.scheme.event.clearing.CreditResolved;
import io.tallystick.cards.scheme.event.clearing.DisputePayment;
import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.event.clearing.SchemeFeeCharged;
import io.tallystick.cards.scheme.event.settlement.PositionCorrected;
import io.tallystick.cards.scheme.file.CardNumbers;
import io.tallystick.cards.scheme.file.CardRanges;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordLine;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableVersion;
import io.tallystick.program.ledger.Settled;
import io.tallystick.tables.TableWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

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
  private final Function<Settled, Optional<SourceFile>> files;
  private final boolean namesCorrections;

  /** The latest record. Its interchange is the next transfer, since the two are linked. */
  private Optional<Settled> principal = Optional.empty();

  /**
   * Writes the column names.
   *
   * @param ranges their cards are masked in free text, since stored notes may lack these masks
   */
  public RecordTable(
      TableWriter out,
      StatementHead head,
      CardRanges ranges,
      Function<Settled, Optional<SourceFile>> files,
      boolean namesCorrections)
      throws IOException {
    this.files = files;
    this.namesCorrections = namesCorrections;
    this.ranges = ranges;
    this.out = out;
    this.head = head;
    List<String> columns =
        new ArrayList<>(List.of("transfer", "kind", "counterparty", "amount", "currency"));
    FIELDS.forEach(field -> columns.add(field.wireName()));
    columns.addAll(List.of("product", "file", "accepted", "rule", "base"));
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
    Function<Field, String> fields = fields(settled);
    FIELDS.forEach(field -> cells.add(fields.apply(field)));
    cells.add(fields.apply(Field.PRODUCT));
    Optional<SourceFile> file = files.apply(settled);
    cells.add(file.map(SourceFile::name).orElse(""));
    cells.add(file.map(one -> TableVersion.time(one.accepted())).orElse(""));
    Optional<SchemeFeeCharged> fee = SchemeFeeCharged.read(settled);
    cells.add(fee.map(SchemeFeeCharged::rule).orElse(""));
    OptionalLong base = fee.map(SchemeFeeCharged::base).orElse(OptionalLong.empty());
    cells.add(base.isPresent() ? head.decimal(base.getAsLong()) : "");
    out.row(cells.toArray(String[]::new));
  }

  private Function<Field, String> fields(Settled settled) {
    Optional<RecordCleared> record = RecordCleared.read(settled);
    if (record.isPresent()) {
      principal = Optional.of(settled);
      RecordLine line = record.get().line();
      return field -> cell(line, field);
    }
    if (settled.code() == Code.INTERCHANGE
        && principal.filter(one -> one.data().equals(settled.data())).isPresent()) {
      RecordLine line = RecordCleared.of(principal.get()).line();
      return field -> field == Field.ARN || field == Field.REVERSAL ? line.field(field) : "";
    }
    if (settled.code() == Code.CORRECTION && namesCorrections) {
      return field -> field == Field.TEXT ? CardNumbers.maskIssued(reference(settled), ranges) : "";
    }
    Optional<DisputePayment> dispute = DisputePayment.read(settled);
    return field -> dispute.map(payment -> cell(payment.record(), field)).orElse("");
  }

  private static String reference(Settled correction) {
    return PositionCorrected.read(correction)
        .map(PositionCorrected::reference)
        .or(() -> CreditResolved.read(correction).map(one -> "unbacked credit " + one.credit()))
        .orElse("");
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
