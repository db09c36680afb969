package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.file.Entry;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.WireNames;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tables written as CSV without quotes. */
public final class TableSamples {
  public static final String MEMBERS =
      """
      A,Bank A,AAAAATWW,EUR USD
      B,Bank B,BBBBATWW,EUR USD
      C,Bank C,CCCCDEFF,EUR
      NETWORK,The network,,EUR USD
      """;

  /** The file {@code caps.csv} for {@link #MEMBERS}. */
  public static final String CAPS_FILE =
      """
      member,currency,stop_at
      A,EUR,none
      A,USD,none
      B,EUR,none
      B,USD,none
      C,EUR,none
      """;

  public static final String BINS =
      """
      541333,541333,A,,AT
      411111,411111,B,DEBIT,AT
      41111199,41111199,C,CREDIT,DE
      378282,378282,C,CREDIT,DE
      520000,529999,C,,DE
      """;

  private TableSamples() {}

  public static Transaction transaction(
      Kind kind, String currency, String product, int mcc, Region region, Entry entry) {
    Map<FeeAttribute, String> attributes = new EnumMap<>(FeeAttribute.class);
    attributes.put(FeeAttribute.KIND, WireNames.of(kind));
    attributes.put(FeeAttribute.CURRENCY, currency);
    attributes.put(FeeAttribute.REGION, WireNames.of(region));
    attributes.put(FeeAttribute.ENTRY, WireNames.of(entry));
    if (!product.isEmpty()) {
      attributes.put(FeeAttribute.PRODUCT, product);
    }
    return new Transaction(attributes, mcc);
  }

  public static List<Row> rows(TableName table, String csv) {
    List<Row> rows = new ArrayList<>();
    int line = 1;
    for (String text : csv.lines().toList()) {
      String[] values = text.split(",", -1);
      Map<String, String> texts = new HashMap<>();
      for (int column = 0; column < values.length; column++) {
        texts.put(table.columns().get(column), values[column]);
      }
      line++;
      rows.add(new Row(table.fileName(), line, texts));
    }
    return rows;
  }

  /** Tables with these members, BINs and fees. */
  public static Tables tables(String interchange, String schemeFees) {
    return tables(Map.of(TableName.INTERCHANGE, interchange, TableName.SCHEME_FEES, schemeFees));
  }

  public static Tables tables(Map<TableName, String> more) {
    Map<TableName, String> all = new EnumMap<>(TableName.class);
    all.put(TableName.MEMBERS, MEMBERS);
    all.put(TableName.BINS, BINS);
    all.putAll(more);
    Map<TableName, List<Row>> rows = new EnumMap<>(TableName.class);
    all.forEach((table, csv) -> rows.put(table, rows(table, csv)));
    return Tables.of(rows);
  }
}
