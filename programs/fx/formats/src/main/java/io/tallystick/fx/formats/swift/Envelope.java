package io.tallystick.fx.formats.swift;

import io.tallystick.fx.trades.error.TradeError;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The headers and trailers of a FIN message, or a whole acknowledgement.
 *
 * <p>The trailers of possible duplicates (PDE, PDM) need no rule: the original may never have
 * arrived, and if it has, the copy is recognised by its reference.
 *
 * @param text empty for a message without an envelope
 */
record Envelope(String text) {
  private static final Pattern ACKNOWLEDGEMENT = Pattern.compile("\\{1:[FAL]21");
  private static final Pattern TYPE = Pattern.compile("\\{2:[IO]([0-9]{3})");
  private static final Pattern STATUS = Pattern.compile("\\{451:([^{}]{0,8})");
  private static final Pattern ERROR = Pattern.compile("\\{405:([A-Z0-9]{3})");
  private static final Pattern USER_REFERENCE = Pattern.compile("\\{108:([^{}]+)}");
  private static final Pattern TRAINING = Pattern.compile("\\{TNG[:}]");

  /**
   * A BIC whose eighth character is 0, as sender or receiver. An output header has a time and a
   * date before the address.
   */
  private static final Pattern TEST_ADDRESS =
      Pattern.compile("\\{(?:1:F01|2:I[0-9]{3}|2:O[0-9]{13})([A-Z0-9]{4}[A-Z]{2}[A-Z0-9]0)");

  boolean isAcknowledgement() {
    return ACKNOWLEDGEMENT.matcher(text).find();
  }

  /** Whether this is a negative acknowledgement. */
  boolean isRejection() {
    return find(STATUS).filter(status -> !status.strip().equals("0")).isPresent();
  }

  /** Whether the separator of RJE files follows. */
  boolean endsWithSeparator() {
    return text.endsWith("$");
  }

  /** Such as {@code 300}; empty without an application header. */
  String type() {
    return find(TYPE).orElse("");
  }

  /** Field 108, which an acknowledgement repeats from its message. */
  Optional<String> userReference() {
    return find(USER_REFERENCE);
  }

  void requireAccepted() {
    if (isRejection()) {
      throw Mt300.refused(
          TradeError.MESSAGE_REJECTED.code(),
          "451",
          find(STATUS).orElseThrow(),
          "SWIFT rejected the message"
              + userReference().map(reference -> " " + reference).orElse("")
              + find(ERROR).map(code -> " with error " + code).orElse("")
              + ": send it again once SWIFT has accepted it, or cancel a trade captured from it");
    }
  }

  /**
   * @param isParty whether a test address is that of a party, as it is at a desk for trials
   */
  void requireLive(Predicate<String> isParty) {
    if (TRAINING.matcher(text).find()) {
      throw TradeError.MESSAGE_NOT_LIVE.error(
          "the trailer TNG marks a test and training message: send only live confirmations");
    }
    for (Matcher address = TEST_ADDRESS.matcher(text); address.find(); ) {
      if (!isParty.test(address.group(1))) {
        throw TradeError.MESSAGE_NOT_LIVE.error(
            "the header has the test and training address "
                + address.group(1)
                + ": send only live confirmations");
      }
    }
  }

  private Optional<String> find(Pattern field) {
    Matcher found = field.matcher(text);
    return found.find() ? Optional.of(found.group(1)) : Optional.empty();
  }
}
