package io.tallystick.fx.formats.fix;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tallystick.base.WholeFile;
import io.tallystick.fx.trades.event.SessionEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a {@link VenueLink} keeps beside the session's store, in a file that a takeover copies with
 * it. Not thread-safe.
 */
final class VenueState {
  private static final String NONE = "-";
  private static final int FIXED_LINES = 5;
  private static final String REFUSED = "refused";

  /** When the desk last had all of the venue's messages. */
  Optional<Instant> heard = Optional.empty();

  /** When the last logon was accepted, or an operator's numbers were applied. */
  Optional<Instant> begun = Optional.empty();

  /** The time of the last order whose numbers were applied. */
  Optional<Instant> applied = Optional.empty();

  /** Whether the venue has accepted messages under the present numbers. */
  boolean isEstablished;

  boolean isStopped;

  /** Whether the venue may have restarted its numbers while it refused logons. */
  boolean wasRefused;

  /** The events that the ledger may not have yet, oldest first. */
  final List<SessionEvent> unrecorded = new ArrayList<>();

  /** Empty if the file is missing or damaged. The ledger still has the session's tasks. */
  static Optional<VenueState> read(Path file) throws IOException {
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    List<String> lines = Files.readAllLines(file, ISO_8859_1);
    try {
      VenueState state = new VenueState();
      state.heard = time(lines.get(0));
      state.begun = time(lines.get(1));
      state.applied = time(lines.get(2));
      state.isEstablished = Boolean.parseBoolean(value(lines.get(3)));
      state.isStopped = Boolean.parseBoolean(value(lines.get(4)));
      state.wasRefused = lines.contains(REFUSED);
      lines.stream()
          .skip(FIXED_LINES)
          .filter(line -> !line.equals(REFUSED))
          .map(SessionEvent::parse)
          .forEach(state.unrecorded::add);
      return Optional.of(state);
    } catch (RuntimeException damaged) {
      return Optional.empty();
    }
  }

  private static String value(String line) {
    return line.substring(line.indexOf(' ') + 1);
  }

  private static Optional<Instant> time(String line) {
    return Optional.of(value(line)).filter(text -> !text.equals(NONE)).map(Instant::parse);
  }

  void write(Path file) throws IOException {
    StringBuilder text = new StringBuilder();
    text.append("heard " + heard.map(Instant::toString).orElse(NONE) + '\n');
    text.append("begun " + begun.map(Instant::toString).orElse(NONE) + '\n');
    text.append("applied " + applied.map(Instant::toString).orElse(NONE) + '\n');
    text.append("established " + isEstablished + '\n');
    text.append("stopped " + isStopped + '\n');
    text.append(wasRefused ? REFUSED + '\n' : "");
    unrecorded.forEach(event -> text.append(event.note() + '\n'));
    WholeFile.write(file, out -> out.write(text.toString().getBytes(ISO_8859_1)));
  }
}
