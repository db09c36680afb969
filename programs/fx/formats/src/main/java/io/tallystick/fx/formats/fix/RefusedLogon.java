package io.tallystick.fx.formats.fix;

import io.tallystick.program.calendar.Cooldown;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A logon that the venue has refused for its credentials. Venues lock an account after a few, so
 * the desk does not repeat it every five seconds. Pure.
 *
 * @param reason the venue's text, without secrets
 * @param secretsSavedAt {@link LogonSecrets#savedAt} of that logon
 */
record RefusedLogon(String reason, Instant at, Map<Integer, Instant> secretsSavedAt) {
  /** The venue may have erred, so the same secrets get a further try. */
  static final Duration PAUSE = Duration.ofMinutes(30);

  /** SessionStatus (1409): invalid user name or password, account locked, password expired. */
  private static final Set<String> STATUSES = Set.of("5", "6", "8");

  private static final Pattern TEXT =
      Pattern.compile("(?i)password|credential|authenticat|authori[sz]|user ?name|\\blocked");

  /** Empty if the Logout has another reason, such as maintenance, which a retry cannot worsen. */
  static Optional<RefusedLogon> of(
      String status, String text, Instant at, Map<Integer, Instant> secretsSavedAt) {
    return STATUSES.contains(status) || TEXT.matcher(text).find()
        ? Optional.of(
            new RefusedLogon(text.isEmpty() ? "1409=" + status : text, at, secretsSavedAt))
        : Optional.empty();
  }

  boolean allowsLogon(Instant now, Map<Integer, Instant> nowSavedAt) {
    return !nowSavedAt.equals(secretsSavedAt) || Cooldown.isOver(at, PAUSE, now);
  }
}
