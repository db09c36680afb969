package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Stage;
import java.util.Locale;

/**
 * The deadline and the fee of a stage of disputes.
 *
 * @param reason in lower case; empty for any
 * @param days after the previous stage, or after clearing; {@link #NOT_ALLOWED} for {@code none}
 * @param fee minor units of the sale's currency
 * @param currency of the sale; empty for any
 */
public record ReasonRow(String reason, Stage stage, int days, long fee, String currency) {
  /** The longest deadline. */
  public static final int DAYS_MAX = 999;

  /** The days of a representment whose chargeback is final. */
  static final int NOT_ALLOWED = -1;

  private static final String NONE = "none";

  static ReasonRow of(Row row) {
    String reason = row.text("reason").toLowerCase(Locale.ROOT);
    if (!reason.isEmpty() && !DisputeRecord.NAME.matcher(reason).matches()) {
      throw row.malformed("reason", DisputeRecord.NAME_RULE);
    }
    Stage stage =
        Stage.ofMember(row.required("stage").toLowerCase(Locale.ROOT).replaceAll("[ _–]", "-"))
            .orElseThrow(() -> row.malformed("stage", Stage.CHOICES));
    boolean isNone = stage == Stage.REPRESENTMENT && row.text("days").equalsIgnoreCase(NONE);
    return new ReasonRow(
        reason,
        stage,
        isNone ? NOT_ALLOWED : (int) row.number("days", 0, DAYS_MAX),
        row.minorUnits("fee", 0, InterchangeRow.FEE_MAX, 0),
        row.currency("currency"));
  }

  String[] texts() {
    return new String[] {
      reason,
      stage.wireName(),
      days == NOT_ALLOWED ? NONE : Integer.toString(days),
      Long.toString(fee),
      currency
    };
  }
}
