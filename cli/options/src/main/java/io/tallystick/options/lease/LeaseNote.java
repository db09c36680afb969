package io.tallystick.options.lease;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The note of a transfer about a lease, such as {@code held 1 scheme-a 4711 9f3a01c2 5be0d417}.
 *
 * @param priority from 0 to 9; a holder yields to a standby with a higher one
 */
public record LeaseNote(Kind kind, int priority, Server server) {
  /** A lease ends this long after its last renewal. */
  public static final Duration DURATION = Duration.ofSeconds(20);

  /** The {@code user_data_32} of the numbered transfers, which decide who holds the lease. */
  public static final int NUMBERED = 1;

  private static final Pattern FORM =
      Pattern.compile(
          "(held|released|yielded|probe|request) ([0-9]) ([\\w.-]{1,64}) ([0-9]{1,18}) ([0-9a-f]{8})"
              + " ([0-9a-f]{8})");

  public enum Kind {
    /** A takeover or a renewal. */
    HELD,
    RELEASED,
    /** Released for a standby with a higher priority. */
    YIELDED,
    /** A starting standby proves that its key can submit. It is not numbered. */
    PROBE,
    /** A standby asks the holder to yield. It is not numbered. */
    REQUEST
  }

  /**
   * One run of {@code serve}.
   *
   * @param nonce distinguishes runs with the same host name and process id, as in a container
   * @param folder identifies its {@code --folder}
   */
  public record Server(String host, long pid, int nonce, int folder) {
    @Override
    public String toString() {
      return host + " (pid " + pid + ')';
    }
  }

  /** Empty for any other text. */
  public static Optional<LeaseNote> parse(String note) {
    Matcher words = FORM.matcher(note);
    if (!words.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new LeaseNote(
            Kind.valueOf(words.group(1).toUpperCase(Locale.ROOT)),
            Integer.parseInt(words.group(2)),
            new Server(
                words.group(3),
                Long.parseLong(words.group(4)),
                Integer.parseUnsignedInt(words.group(5), 16),
                Integer.parseUnsignedInt(words.group(6), 16))));
  }

  public String print() {
    return String.format(
        Locale.ROOT,
        "%s %d %s %d %08x %08x",
        kind.name().toLowerCase(Locale.ROOT),
        priority,
        server.host,
        server.pid,
        server.nonce,
        server.folder);
  }
}
