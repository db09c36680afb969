package io.tallystick.tables;

import java.nio.charset.Charset;

/**
 * Format of a file; everything not set here is detected, except the encoding.
 *
 * @param encoding of a text file without a byte order mark, or null for UTF-8
 * @param decimal decimal sign of amounts, or null
 * @param dateOrder order of numeric dates, or null
 * @param separator column separator of a text file, or null
 * @param sheet name of a spreadsheet's sheet, or null
 */
public record ReadOptions(
    Charset encoding, DecimalSign decimal, DateOrder dateOrder, Character separator, String sheet) {
  /** Sets nothing. */
  public static final ReadOptions AUTOMATIC = new ReadOptions(null, null, null, null, null);

  public ReadOptions withEncoding(Charset given) {
    return new ReadOptions(given, decimal, dateOrder, separator, sheet);
  }

  public ReadOptions withDecimal(DecimalSign given) {
    return new ReadOptions(encoding, given, dateOrder, separator, sheet);
  }

  public ReadOptions withDateOrder(DateOrder given) {
    return new ReadOptions(encoding, decimal, given, separator, sheet);
  }

  public ReadOptions withSeparator(Character given) {
    return new ReadOptions(encoding, decimal, dateOrder, given, sheet);
  }

  public ReadOptions withSheet(String given) {
    return new ReadOptions(encoding, decimal, dateOrder, separator, given);
  }
}
