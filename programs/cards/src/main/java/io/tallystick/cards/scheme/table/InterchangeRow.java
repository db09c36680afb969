package io.tallystick.cards.scheme.table;

import java.time.LocalDate;
import java.util.Map;

/**
 * Fee that an acquirer pays an issuer for a transaction, or is paid back for a refund.
 *
 * @param condition which transactions it applies to
 * @param validFrom first day on which it applies to new files; {@link LocalDate#EPOCH} for always
 * @param ppm millionths of the amount
 * @param fixed additional minor units
 * @param min minimum fee in minor units
 * @param max maximum fee in minor units
 */
public record InterchangeRow(
    Condition condition, LocalDate validFrom, long ppm, long fixed, long min, long max) {
  /** Maximum rate: the whole amount. */
  public static final long PPM_MAX = 1_000_000;

  /** Maximum fee in minor units. */
  public static final long FEE_MAX = 999_999_999_999L;

  static InterchangeRow of(Row row) {
    long min = row.minorUnits("min", 0, FEE_MAX, 0);
    return new InterchangeRow(
        Condition.of(row),
        row.date("valid_from", LocalDate.EPOCH),
        row.number("ppm", 0, PPM_MAX),
        row.minorUnits("fixed", 0, FEE_MAX, 0),
        min,
        row.minorUnits("max", min, FEE_MAX, FEE_MAX));
  }

  String[] texts() {
    return condition.texts(
        TableName.INTERCHANGE,
        Map.of(
            "valid_from", Plain.of(validFrom),
            "ppm", Long.toString(ppm),
            "fixed", Long.toString(fixed),
            "min", Long.toString(min),
            "max", max == FEE_MAX ? "" : Long.toString(max)));
  }
}
