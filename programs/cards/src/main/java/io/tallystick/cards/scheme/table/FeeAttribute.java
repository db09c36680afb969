package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.file.Entry;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.WireNames;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Attributes of a transaction on which fees may depend, besides the merchant category code. Each
 * provides its value for a row of a fee table and for a transaction. A table has the attributes
 * listed among its columns in {@link TableName}.
 *
 * <p>To add one, give it a constant with its weight, and append its column to {@code INTERCHANGE}
 * there; stored tables without it remain valid. Extend {@code FeesTest}, {@code TablesTest} and
 * docs/cards/tables.md.
 */
public enum FeeAttribute {
  CURRENCY(1, row -> row.currency("currency"), (record, card) -> record.currency()),
  KIND(2, row -> row.choice("kind", Kind.NAMES), (record, card) -> WireNames.of(record.kind())),
  ENTRY(4, row -> row.choice("entry", Entry.NAMES), (record, card) -> WireNames.of(record.entry())),
  REGION(
      8,
      row -> row.choice("region", Region.NAMES),
      (record, card) -> WireNames.of(Region.of(record.country(), card.country()))),
  /** The issuer's name of the product takes precedence over the acquirer's. */
  PRODUCT(
      64,
      row -> row.text("product").toUpperCase(Locale.ROOT),
      (record, card) -> card.product().isEmpty() ? record.product() : card.product());

  private static final WireNames<FeeAttribute> NAMES = new WireNames<>(FeeAttribute.class);

  /** Weight of a category code or, twice as much, of a single one. */
  static final int CATEGORY_WEIGHT = 16;

  private final int weight;
  private final Function<Row, String> column;
  private final BiFunction<Presentment, BinRange, String> value;

  FeeAttribute(
      int weight, Function<Row, String> column, BiFunction<Presentment, BinRange, String> value) {
    this.weight = weight;
    this.column = column;
    this.value = value;
  }

  /**
   * A power of two. Of the rows that match a transaction, the one with the highest sum applies, so
   * that an attribute outweighs all lighter ones together.
   */
  int weight() {
    return weight;
  }

  /** The value that a row of a table requires; empty for any. */
  String of(Row row) {
    return column.apply(row);
  }

  /** The value of a record whose card is in a BIN range. */
  String of(Presentment record, BinRange card) {
    return value.apply(record, card);
  }

  /** The attribute that a column of a fee table contains. */
  static FeeAttribute ofColumn(String column) {
    return NAMES.find(column).orElseThrow();
  }
}
