package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.cards.scheme.event.clearing.FileFinished;
import io.tallystick.cards.scheme.file.CurrencyTotal;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Settled;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An accepted clearing file, as pages and commands list it.
 *
 * @param name {@code MEMBER/SEQUENCE}
 * @param taken its first transfer, the {@link FileAccepted}
 * @param end its last transfer; empty while it is being cleared
 */
public record AcceptedFile(String name, Settled taken, Optional<Settled> end) {
  /** How far its clearing has come. */
  public enum State {
    FINISHED,
    UNFINISHED,
    ABANDONED,
    /** Accepted by a release that did not mark finished files. */
    UNKNOWN
  }

  /** Pairs the first and last transfers of files, which come oldest first, by the files' names. */
  public static Map<String, AcceptedFile> byName(List<Settled> records) {
    Map<String, AcceptedFile> files = new LinkedHashMap<>();
    for (Settled record : records) {
      String name = RecentRecords.fileName(record);
      if (record.code() == Code.FILE_TAKEN) {
        files.put(name, new AcceptedFile(name, record, Optional.empty()));
      } else {
        files.computeIfPresent(
            name, (same, file) -> new AcceptedFile(name, file.taken, Optional.of(record)));
      }
    }
    return files;
  }

  public String member() {
    return name.substring(0, name.indexOf('/'));
  }

  public long records() {
    return FileAccepted.of(taken).records();
  }

  public String sha256() {
    return FileAccepted.of(taken).digest();
  }

  public State state() {
    if (end.isPresent()) {
      return result().isPresent() ? State.FINISHED : State.ABANDONED;
    }
    return FileAccepted.of(taken).isMarkedWhenFinished() ? State.UNFINISHED : State.UNKNOWN;
  }

  public Optional<FileFinished> result() {
    return end.flatMap(FileFinished::read);
  }

  public List<CurrencyTotal> cleared() {
    return result().map(FileFinished::cleared).orElse(List.of());
  }

  long rejected() {
    return result().map(FileFinished::rejected).orElse(0L);
  }
}
