package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/**
 * The last event of a file. The member's next file waits for it, since that one may reverse records
 * of this one.
 */
public sealed interface FileEnded extends Event permits FileFinished, FileAbandoned {
  String member();

  int sequence();

  static Optional<FileEnded> read(TransferRow row) {
    return FileFinished.read(row).map(FileEnded.class::cast).or(() -> FileAbandoned.read(row));
  }

  /** The file's name in commands, such as {@code A/1}. */
  default String name() {
    return member() + '/' + sequence();
  }

  @Override
  default int code() {
    return Code.FILE_FINISHED;
  }

  default Posting posting(Ids ids) {
    return Posting.of(ids.fileFinished(member(), sequence()), code(), Accounts.none())
        .with(new UserData(ids.file(member(), sequence()), sequence(), 0))
        .with(note());
  }
}
