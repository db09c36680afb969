package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.file.Presentment;
import java.util.EnumMap;
import java.util.Map;

/**
 * Attributes of a transaction that determine its fees.
 *
 * @param attributes values by attribute; empty values are left out
 * @param mcc merchant category code, 0 to 9999
 */
public record Transaction(Map<FeeAttribute, String> attributes, int mcc) {
  private static final FeeAttribute[] ALL = FeeAttribute.values();

  /** The attributes of a record whose card is in a BIN range. */
  public static Transaction of(Presentment record, BinRange card) {
    Map<FeeAttribute, String> attributes = new EnumMap<>(FeeAttribute.class);
    for (FeeAttribute attribute : ALL) {
      String value = attribute.of(record, card);
      if (!value.isEmpty()) {
        attributes.put(attribute, value);
      }
    }
    return new Transaction(attributes, record.mcc());
  }

  /** An attribute's value, which may be empty. */
  public String get(FeeAttribute attribute) {
    return attributes.getOrDefault(attribute, "");
  }
}
