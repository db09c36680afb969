package io.tallystick.nostro.event.order;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.stream.Stream;

/** The progress of a pay-out's order or advice, after its {@link PayOutFileDue}. */
public record PayOutFileStep(Kind kind, PayOut payOut) implements Event {
  /** The beginnings of the note and of the id's key are stored. */
  public enum Kind {
    /** A server begins a file that was left to it. Any later attempt is a possible duplicate. */
    BEGUN("file begun ", "file-begun/"),
    /** Takes the pay-out off the list of unwritten files. */
    WRITTEN(Codes.FILE_WRITTEN_PREFIX, "file-written/");

    private final String prefix;
    private final String key;

    Kind(String prefix, String key) {
      this.prefix = prefix;
      this.key = key;
    }
  }

  public static Optional<PayOutFileStep> read(TransferRow row) {
    return Stream.of(Kind.values())
        .filter(kind -> row.code() == Codes.PAY_OUT_FILE && row.note().startsWith(kind.prefix))
        .map(
            kind ->
                new PayOutFileStep(
                    kind, PayOut.ofWords(row.note().substring(kind.prefix.length()))))
        .findFirst();
  }

  public Id id(BankIds ids) {
    return ids.of(kind.key + payOut.key());
  }

  public Posting posting(BankIds ids, Movement none) {
    return Posting.of(id(ids), code(), none).with(note());
  }

  @Override
  public int code() {
    return Codes.PAY_OUT_FILE;
  }

  @Override
  public String note() {
    return kind.prefix + payOut.words();
  }

  @Override
  public String text() {
    return switch (kind) {
      case BEGUN -> "The server writes the file of the pay-out " + payOut.key() + '.';
      case WRITTEN -> "The file of the pay-out " + payOut.key() + " is written.";
    };
  }
}
