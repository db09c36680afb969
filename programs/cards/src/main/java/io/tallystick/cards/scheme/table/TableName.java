package io.tallystick.cards.scheme.table;

import io.tallystick.nostro.table.BankRow;
import io.tallystick.program.calendar.HolidayTable;
import io.tallystick.tables.Column;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tables and their columns. */
public enum TableName {
  MEMBERS(1, "members", "member", "name", "bic", "currencies", "state", "arn_digits", "messages"),
  BINS(2, "bins", "from", "to", "member", "product", "country", "routed"),
  INTERCHANGE(
      3,
      "interchange",
      "kind",
      "currency",
      "product",
      "mcc",
      "region",
      "entry",
      "valid_from",
      "ppm",
      "fixed",
      "min",
      "max"),
  SCHEME_FEES(4, "scheme-fees", "rule", "kind", "currency", "region", "payer", "valid_from", "ppm"),
  CAPS(5, "caps", "member", "currency", "stop_at"),
  DAYS(6, "days", "currency", "settlement_day", "funding_until"),
  SETTLEMENT_INSTRUCTIONS(7, "settlement-instructions", BankRow.INSTRUCTION_COLUMNS),
  NOSTROS(8, "nostros", BankRow.NOSTRO_COLUMNS),
  REASONS(9, "reasons", "reason", "stage", "days", "fee", "currency"),
  CLOSES(10, "closes", "weekdays", "at", "zone"),
  FUNDING(11, "funding", "currency", "days", "at", "pay_out"),
  LINKS(12, "links", "member", "certificate", "verified", "role", "dialect"),
  HOLDS(13, "holds", "mcc", "entry", "seconds", "tolerance_ppm"),
  HOLIDAYS(14, "holidays", HolidayTable.COLUMNS.stream().map(Column::name).toList());

  /** The tables from which {@link Tables#settlementDay} follows. */
  public static final Set<TableName> OF_SETTLEMENT_DAYS = Set.of(FUNDING, DAYS, HOLIDAYS);

  /** Excludes a spreadsheet's lock file, which begins with a tilde. */
  private static final Pattern TABLE_FILE =
      Pattern.compile("([^.~]+)(\\.(csv|tsv|txt|xls.?|ods))+");

  private final int number;
  private final String wireName;
  private final List<String> columns;

  TableName(int number, String wireName, String... columns) {
    this(number, wireName, List.of(columns));
  }

  TableName(int number, String wireName, List<String> columns) {
    this.number = number;
    this.wireName = wireName;
    this.columns = columns;
  }

  /** The table's number in the ledger; it never changes. */
  public int number() {
    return number;
  }

  /** The name in the ledger, and of the file before {@code .csv}. */
  public String wireName() {
    return wireName;
  }

  /** The file's name. */
  public String fileName() {
    return wireName + ".csv";
  }

  /** Whether a file has this table's name, apart from signs, digits, the plural or its format. */
  public boolean resembles(String file) {
    Matcher name = TABLE_FILE.matcher(file.toLowerCase(Locale.ROOT));
    return name.matches() && stem(name.group(1)).equals(stem(wireName));
  }

  private static String stem(String name) {
    return name.replaceAll("[^a-z]", "").replaceFirst("s$", "");
  }

  /** The columns in minor units. */
  Set<String> amountColumns() {
    return switch (this) {
      case INTERCHANGE -> Set.of("fixed", "min", "max");
      case CAPS -> Set.of("stop_at");
      case REASONS -> Set.of("fee");
      default -> Set.of();
    };
  }

  /** The columns in their order. */
  public List<String> columns() {
    return columns;
  }
}
