package io.tallystick.program.event;

import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/** A server or a repeated command has taken up an approved request. It permits nothing. */
public record ImportResumed(ImportRequested request) implements Event {
  private static final String PREFIX = "resumed ";

  /** Reads a transfer with {@link Codes#IMPORT_APPROVAL}; empty for its other events. */
  public static Optional<ImportResumed> read(TransferRow row) {
    return row.note().startsWith(PREFIX)
        ? Optional.of(
            new ImportResumed(ImportRequested.parse(row.note().substring(PREFIX.length()))))
        : Optional.empty();
  }

  public Id id() {
    return new KeyedIds("import-resumed:").of(KeyedIds.hex(request.id()));
  }

  public Posting posting() {
    return Posting.of(id(), code(), Ops.none(SharedAccounts.ANCHOR, SharedAccounts.ANCHORED))
        .with(note());
  }

  @Override
  public int code() {
    return Codes.IMPORT_APPROVAL;
  }

  @Override
  public String note() {
    return PREFIX + request.note();
  }

  @Override
  public String text() {
    return "An approved import was resumed. " + request.title() + '.';
  }
}
