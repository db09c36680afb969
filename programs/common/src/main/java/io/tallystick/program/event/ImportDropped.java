package io.tallystick.program.event;

import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;

/**
 * A server could not carry out an approved {@link ImportRequested}, and no server tries again.
 *
 * @param note {@code dropped REASON}, as {@link NoteText} writes it
 */
public record ImportDropped(String note) implements Event {
  private static final String PREFIX = "dropped ";

  /** Cuts the reason to the length of a note. */
  public static ImportDropped because(String reason) {
    return new ImportDropped(NoteText.split(PREFIX + Evidence.oneLine(reason)).get(0));
  }

  /** Reads a transfer with {@link Codes#IMPORT_APPROVAL}; empty for its other events. */
  public static Optional<ImportDropped> read(TransferRow row) {
    return row.note().startsWith(PREFIX)
        ? Optional.of(new ImportDropped(row.note()))
        : Optional.empty();
  }

  public static Id id(ImportRequested request) {
    return new KeyedIds("import-dropped:").of(KeyedIds.hex(request.id()));
  }

  public Posting posting(ImportRequested request) {
    return Posting.of(id(request), code(), Ops.none(SharedAccounts.ANCHOR, SharedAccounts.ANCHORED))
        .with(note);
  }

  public String reason() {
    return NoteText.join(List.of(note.substring(PREFIX.length())));
  }

  @Override
  public int code() {
    return Codes.IMPORT_APPROVAL;
  }

  @Override
  public String text() {
    return "An approved request was not carried out: " + reason() + '.';
  }
}
