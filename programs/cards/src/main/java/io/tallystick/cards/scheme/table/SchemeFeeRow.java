package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.file.Payer;
import io.tallystick.cards.scheme.file.WireNames;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Fee that members pay the network.
 *
 * @param rule name of the fee; several rules may apply to one transaction
 * @param condition which transactions it applies to
 * @param payer the member that pays it
 * @param validFrom first day on which it applies to new files
 * @param ppm millionths of the sum of amounts
 */
public record SchemeFeeRow(
    String rule, Condition condition, Payer payer, LocalDate validFrom, long ppm) {
  private static final Pattern RULE = Pattern.compile("[a-z0-9][a-z0-9._-]{0,23}");

  static SchemeFeeRow of(Row row) {
    String rule = row.required("rule").toLowerCase(Locale.ROOT);
    if (!RULE.matcher(rule).matches()) {
      throw row.malformed("rule", "up to 24 of a-z, 0-9, point, hyphen and underscore");
    }
    Payer payer =
        Payer.NAMES
            .find(row.required("payer").toLowerCase(Locale.ROOT))
            .orElseThrow(() -> row.malformed("payer", Payer.NAMES.choices()));
    return new SchemeFeeRow(
        rule,
        Condition.of(row),
        payer,
        row.date("valid_from", LocalDate.EPOCH),
        row.number("ppm", 0, InterchangeRow.PPM_MAX));
  }

  String[] texts() {
    return condition.texts(
        TableName.SCHEME_FEES,
        Map.of(
            "rule", rule,
            "payer", WireNames.of(payer),
            "valid_from", Plain.of(validFrom),
            "ppm", Long.toString(ppm)));
  }
}
