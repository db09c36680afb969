package io.tallystick.cards.scheme.file;

import io.tallystick.cards.scheme.error.ClearingError;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates the fields of a dispute's record, and reports the first error. */
final class DisputeFields {

  private static final int CASE = 2;
  private static final int STAGE = 3;
  private static final int AMOUNT = 4;
  private static final int CURRENCY = 5;
  private static final int REASON = 6;
  private static final int EVIDENCE = 7;
  private static final int TEXT = 8;
  private static final Pattern SHA_256 = Pattern.compile("([0-9a-fA-F]{64})?");

  /** Unicode's property Bidi_Control: these reorder the text around them. */
  private static final Pattern BIDI_CONTROL =
      Pattern.compile("[\\x{61C}\\x{200E}\\x{200F}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

  private DisputeFields() {}

  /** Validates a line that begins with {@code D|}. */
  static Judged judge(Line line, CardRanges ranges) {
    FieldChecks checks = new FieldChecks(line);
    if (!checks.check(
        line.fields() == TEXT + 1,
        "arn",
        ClearingError.FIELD_COUNT,
        "a dispute has D and " + TEXT + " fields after it")) {
      return checks.rejection().orElseThrow();
    }
    String arn = checks.arn();
    checks.checkArnDigit();
    String reference = line.text(CASE);
    checks.check(isName(reference), "case", ClearingError.CASE_MALFORMED, DisputeRecord.NAME_RULE);
    Optional<Stage> stage = Stage.ofMember(line.text(STAGE));
    checks.check(stage.isPresent(), "stage", ClearingError.STAGE_UNKNOWN, Stage.CHOICES);
    long amount = checks.amount(AMOUNT);
    String currency = checks.currency(CURRENCY);
    String reason = line.text(REASON);
    boolean isInherited = reason.isEmpty() && !stage.equals(Optional.of(Stage.CHARGEBACK));
    checks.check(
        isInherited || isName(reason),
        "reason",
        ClearingError.REASON_UNKNOWN,
        "a reason of the network's table reasons");
    String evidence = line.text(EVIDENCE);
    checks.check(
        SHA_256.matcher(evidence).matches(),
        "evidence",
        ClearingError.EVIDENCE_MALFORMED,
        "empty, or SHA-256 in 64 hex digits");
    String text = line.text(TEXT);
    checks.checkText(TEXT, Field.TEXT);
    checks.refuseControl(BIDI_CONTROL.matcher(text).find(), "text");
    if (checks.rejection().isPresent()) {
      return checks.rejection().get();
    }
    return new DisputeRecord(
        line.number(),
        arn,
        reference,
        stage.orElseThrow(),
        amount,
        currency,
        reason,
        evidence,
        CardNumbers.maskAll(text, ranges));
  }

  private static boolean isName(String text) {
    return DisputeRecord.NAME.matcher(text).matches();
  }
}
