package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.event.SessionEvent.Stopped.Cause;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A disagreement on sequence numbers that a Logout reveals. Each engine words it differently, so
 * the numbers decide where there are any. Pure.
 *
 * @param expected 0 if unknown
 */
record SequenceFault(Cause cause, int expected) {
  private static final Pattern SEQUENCE = Pattern.compile("(?i)(\\b|msg)seq");

  private static final Pattern EXPECTED =
      Pattern.compile("(?i)expect(?:ing|ed)(?: was| is)?[ :=\\[(]*([0-9]{1,9})\\b");

  /** FIX suggests this text for the Logout, and QuickFIX/J sends it. */
  private static final Pattern TOO_LOW =
      Pattern.compile("(?i)seq.{0,40}(too low|too small|(lower|less) than expected)");

  private static final Pattern TOO_HIGH =
      Pattern.compile("(?i)seq.{0,40}(too high|too large|(higher|greater) than expected)");

  /** Of a Logout that the desk sends. */
  static Optional<SequenceFault> ofOwnLogout(String text) {
    return TOO_LOW.matcher(text).find()
        ? Optional.of(new SequenceFault(Cause.THEIRS_TOO_LOW, expected(text)))
        : Optional.empty();
  }

  /** Of a Logout that ends a running session. */
  static Optional<SequenceFault> ofLogout(String text) {
    if (TOO_LOW.matcher(text).find()) {
      return Optional.of(new SequenceFault(Cause.OURS_TOO_LOW, expected(text)));
    }
    return TOO_HIGH.matcher(text).find()
        ? Optional.of(new SequenceFault(Cause.OURS_TOO_HIGH, expected(text)))
        : Optional.empty();
  }

  /**
   * Of a Logout that answers a logon.
   *
   * @param logon the number of the desk's Logon
   * @param logout the number of the venue's Logout
   * @param nextIn the number that the desk expects from the venue
   */
  static Optional<SequenceFault> ofRefusal(String text, int logon, int logout, int nextIn) {
    int expected = expected(text);
    if (SEQUENCE.matcher(text).find() && expected > 0 && expected != logon) {
      Cause cause = logon < expected ? Cause.OURS_TOO_LOW : Cause.OURS_TOO_HIGH;
      return Optional.of(new SequenceFault(cause, expected));
    }
    // Some engines give every refusal the number 1. Where refusals count, retries would raise the
    // venue's number above the desk's, and a logon would then skip the fills that wait.
    boolean hasRestarted = 1 < logout && logout < nextIn;
    return ofLogout(text)
        .or(
            () ->
                hasRestarted
                    ? Optional.of(new SequenceFault(Cause.OURS_TOO_HIGH, 1))
                    : Optional.empty());
  }

  private static int expected(String text) {
    Matcher stated = EXPECTED.matcher(text);
    return stated.find() ? Integer.parseInt(stated.group(1)) : 0;
  }
}
