package io.tallystick.nostro.event.entry;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.nostro.match.Payer;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads the events of a nostro account. */
public final class EntryEvents {
  private EntryEvents() {}

  /**
   * Empty if the transfer has no note, or is of another kind.
   *
   * @param payers may replace a payer by an equal one, to save memory
   */
  public static Optional<Event> read(TransferRow row, UnaryOperator<Payer> payers) {
    if (row.note().isEmpty()) {
      return Optional.empty();
    }
    return switch (row.code()) {
      case Codes.BANK_ENTRY -> Optional.of(entry(row, payers));
      case Codes.BANK_REPEAT ->
          Optional.of(new EntryRepeated(EntryNote.read(Notes.read(row.note()), payers)));
      case Codes.BANK_MOVE -> Optional.of(EntryMoved.of(row));
      case Codes.BANK_RECORD -> Optional.of(record(Notes.read(row.note()), payers));
      case Codes.BANK_MONEY -> Optional.of(new MoneyMoved(row.note()));
      case Codes.BANK_FORWARD -> Optional.of(ForwardCreditMoved.of(row));
      case Codes.BANK_PAGE -> Optional.of(new PageStored(row.note()));
      case Codes.BANK_SUPERSEDED -> Optional.of(CreditSuperseded.of(row));
      case Codes.BANK_REFERENCE ->
          Optional.of(
              CreditRequest.isOne(row) ? CreditRequest.of(row) : FormerReferenceStored.of(row));
      case Codes.BANK_STATEMENT -> Optional.of(FormerStatementBooked.of(row));
      case Codes.BANK_ASSIGNED ->
          row.movement().ledger().equals(Ops.LEDGER)
              ? ItemDecided.read(row).map(decided -> decided)
              : Optional.of(FormerItemEnded.of(row));
      default -> Optional.empty();
    };
  }

  /** The wording of an {@link EntryBooked} or a {@link FormerEntryBooked}. */
  public static EntryNote.Wording wording(TransferRow entry) {
    return EntryNote.wording(Notes.read(entry.note()));
  }

  private static Event entry(TransferRow row, UnaryOperator<Payer> payers) {
    if (!row.note().startsWith("{")) {
      return FormerReferenceStored.of(row);
    }
    JsonNode note = Notes.read(row.note());
    return note.has("place")
        ? new EntryBooked(EntryNote.read(note, payers))
        : FormerEntryBooked.of(note);
  }

  private static Event record(JsonNode note, UnaryOperator<Payer> payers) {
    return switch (note.path("type").asText()) {
      case StatementBooked.TYPE -> StatementBooked.of(note);
      case LinesStored.TYPE -> LinesStored.of(note, payers);
      case DayDecided.TYPE -> DayDecided.of(note);
      case StatementDisputed.TYPE -> StatementDisputed.of(note);
      case DisputeEnded.TYPE -> DisputeEnded.of(note);
      case AmountExplained.TYPE -> AmountExplained.of(note);
      default -> NoticeUnconfirmed.of(note);
    };
  }
}
