package io.tallystick.cards.scheme.file;

import io.tallystick.base.ErrorCode;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A valid record {@code D|arn|case|stage|amount|currency|reason|evidence|text}.
 *
 * @param line the line in its file, from 1; 0 for a decision
 * @param arn of the disputed sale
 * @param reference the issuer's name of the case
 * @param amount minor units, 1 to {@link Tcf#AMOUNT_MAX}
 * @param reason may be empty after the chargeback
 * @param evidence SHA-256 in hex, or empty
 * @param text with card numbers masked
 */
public record DisputeRecord(
    int line,
    String arn,
    String reference,
    Stage stage,
    long amount,
    String currency,
    String reason,
    String evidence,
    String text)
    implements Judged {
  /** The form of references and reasons, which become parts of ids and of command lines. */
  public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,39}");

  /** The same for messages. */
  public static final String NAME_RULE =
      "a letter or digit, then up to 39 letters, digits, points, hyphens and underscores";

  private static final String BEGIN = "D|";
  private static final int FIELDS = 9;

  /** The record as in a file, which is also the note of its transfers. */
  public String note() {
    return BEGIN
        + String.join(
            "|",
            arn,
            reference,
            stage.wireName(),
            Long.toString(amount),
            currency,
            reason,
            evidence,
            text);
  }

  /** Parses the text of {@link #note}; empty for any other. */
  public static Optional<DisputeRecord> parse(String text, int line) {
    String[] fields = text.split("\\|", FIELDS);
    if (!text.startsWith(BEGIN) || fields.length < FIELDS) {
      return Optional.empty();
    }
    try {
      long amount = Long.parseLong(fields[4]);
      return Stage.of(fields[3])
          .map(
              stage ->
                  new DisputeRecord(
                      line, fields[1], fields[2], stage, amount, fields[5], fields[6], fields[7],
                      fields[8]));
    } catch (NumberFormatException malformed) {
      return Optional.empty();
    }
  }

  /** The name of its case in commands: {@code ARN/CASE}. */
  public String caseName() {
    return arn + '/' + reference;
  }

  /** Rejects this record. */
  public Rejection rejected(String field, ErrorCode code, String why) {
    return new Rejection(line, arn, field, code.code(), why);
  }
}
