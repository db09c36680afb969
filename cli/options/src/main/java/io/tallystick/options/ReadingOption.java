package io.tallystick.options;

import io.tallystick.tables.DateOrder;
import io.tallystick.tables.DecimalSign;
import io.tallystick.tables.ReadOptions;
import java.nio.charset.Charset;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Formats of a command's input files; detected unless given. */
public final class ReadingOption {
  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "Encoding of the files, such as windows-1252 (default: UTF-8).")
  Charset encoding;

  @Option(
      names = "--decimal",
      paramLabel = "SIGN",
      description = "Decimal separator of amounts: point or comma (default: detected).")
  DecimalSign decimal;

  @Option(
      names = "--date-order",
      paramLabel = "ORDER",
      description = "Order of dates such as 04/06/26: dmy, mdy or ymd (default: detected).")
  DateOrder dateOrder;

  @Option(
      names = "--separator",
      paramLabel = "CHAR",
      converter = Separator.class,
      description = "Column separator: one character, or tab (default: detected).")
  Character separator;

  @Option(
      names = "--sheet",
      paramLabel = "NAME",
      description = "Sheet of a spreadsheet (default: the first with column names).")
  String sheet;

  public ReadOptions get() {
    return new ReadOptions(encoding, decimal, dateOrder, separator, sheet);
  }

  /** Converts one character, or the word {@code tab}. */
  static final class Separator implements ITypeConverter<Character> {
    @Override
    public Character convert(String text) {
      if (text.equalsIgnoreCase("tab") || text.equals("\\t")) {
        return '\t';
      }
      if (text.length() != 1 || Character.isLetterOrDigit(text.charAt(0)) || text.equals("\"")) {
        throw new TypeConversionException("must be one character such as ; or the word tab");
      }
      return text.charAt(0);
    }
  }
}
