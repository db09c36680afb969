package io.tallystick.fx.trades.load;

import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.nostro.table.BankRow;
import io.tallystick.nostro.table.BankTableRows;
import io.tallystick.nostro.table.HabitColumns;
import io.tallystick.program.calendar.HolidayTable;
import io.tallystick.tables.Column;
import io.tallystick.tables.Row;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Columns of the desk's tables. */
final class TableColumns {
  static final int USD_SCALE = 2;
  static final String VALID_FROM = "valid_from";
  private static final int RATE_PLACES = 12;

  static final List<Column> MEMBERS =
      List.of(
          Column.name("member"),
          Column.text("name"),
          Column.amount("aggregate_limit_usd", USD_SCALE),
          Column.text("bic").optional(),
          Column.text("lei").optional());
  static final List<Column> RATES =
      List.of(
          Column.currency("currency"),
          Column.amount("usd_rate", RATE_PLACES),
          // A whole number, possibly with grouped digits.
          Column.amount("haircut_ppm", 0),
          Column.date(VALID_FROM));
  static final List<Column> CURRENCIES =
      List.of(
          Column.currency("currency"),
          Column.text("cut_off"),
          Column.text("zone"),
          Column.text("instalments"),
          Column.text("due_at").optional(),
          Column.text(PaymentTimes.RUNS_AT).optional(),
          Column.text(PaymentTimes.ORDERS_AT).optional());
  static final List<Column> MATCHING =
      List.of(Column.text("cut_off"), Column.text("zone"), Column.text("tolerance").optional());

  static final List<Column> OWN_BANK = List.of(Column.name("member"));

  static final List<Column> SETTLED_ELSEWHERE =
      List.of(Column.name("member"), Column.currency("currency"), Column.text("system"));

  static final List<Column> NETTING =
      List.of(
          Column.name("member"),
          Column.currency("currency"),
          Column.text("cut_off"),
          Column.text("zone"),
          Column.text("days_before").optional());

  static final String CREDIT_LINE = "credit_line";
  static final String SHARED = "shared";
  static final String CLAIM_TOLERANCE = "claim_tolerance";

  static final List<Column> DAY =
      List.of(Column.text("opens"), Column.text("closes"), Column.text("zone"));

  static final List<Column> FIX_SESSIONS =
      List.of(
          Column.name("member"),
          Column.name("comp_id"),
          Column.code("port"),
          Column.text(FixSessionTable.CERTIFICATE).optional(),
          Column.text("side_of"),
          Column.text("venue").optional(),
          Column.text("reset_at").optional(),
          Column.text("zone").optional(),
          Column.code("counterparty_role").optional(),
          Column.text("dictionary").optional(),
          Column.text("version").optional(),
          Column.text("host").optional(),
          Column.text("own_comp_id").optional(),
          Column.code("multiplier").optional(),
          Column.text("swap_side").optional(),
          Column.text("counterparty").optional(),
          Column.text(FixSessionTable.NEXT_CERTIFICATE).optional(),
          Column.text(ScheduleColumns.RESET_DAY).optional(),
          Column.text(ScheduleColumns.START_DAY).optional(),
          Column.text(ScheduleColumns.START_AT).optional(),
          Column.text(LogonColumns.RESET).optional(),
          Column.text(LogonColumns.USER).optional(),
          Column.text(LogonColumns.TAGS).optional(),
          Column.text(LogonColumns.SNI).optional(),
          Column.text(AuthorityColumn.NAME).optional(),
          Column.text(SubscribeColumns.SUBSCRIBE).optional(),
          Column.text(SubscribeColumns.TAGS).optional());

  /**
   * By table, columns that are stored only if they have values, so that tables without them keep
   * their versions.
   */
  static final Map<String, Set<String>> OPTIONAL =
      Map.of(
          "members",
          Set.of("bic", "lei"),
          TableFiles.INSTRUCTIONS,
          Set.of("intermediary"),
          "currencies",
          Set.of("due_at", PaymentTimes.RUNS_AT, PaymentTimes.ORDERS_AT),
          TableFiles.NOSTROS,
          Set.of(
              CREDIT_LINE,
              SHARED,
              CLAIM_TOLERANCE,
              HabitColumns.STATEMENTS,
              HabitColumns.DUE,
              BankRow.SWEEP_ACCOUNT),
          TableFiles.MATCHING,
          Set.of("tolerance"),
          TableFiles.FIX_SESSIONS,
          Set.of(
              "venue",
              "reset_at",
              "zone",
              "counterparty_role",
              "dictionary",
              "version",
              "host",
              "own_comp_id",
              "multiplier",
              "swap_side",
              "counterparty",
              FixSessionTable.NEXT_CERTIFICATE,
              ScheduleColumns.RESET_DAY,
              ScheduleColumns.START_DAY,
              ScheduleColumns.START_AT,
              LogonColumns.RESET,
              LogonColumns.USER,
              LogonColumns.TAGS,
              LogonColumns.SNI,
              AuthorityColumn.NAME,
              SubscribeColumns.SUBSCRIBE,
              SubscribeColumns.TAGS));

  private TableColumns() {}

  static List<Column> nostros(Scales scales) {
    Column creditLine = Column.amount(CREDIT_LINE, "currency", scales::of).optional();
    return Stream.concat(
            BankTableRows.nostroColumns(scales::of).stream(),
            Stream.of(
                creditLine,
                Column.text(SHARED).optional(),
                Column.amount(CLAIM_TOLERANCE, "currency", scales::of).optional()))
        .toList();
  }

  static List<Column> limits(Scales scales) {
    return List.of(
        Column.name("member"),
        Column.currency("currency"),
        Column.amount("short_limit", "currency", scales::of));
  }

  /** The normalised text of a cell. A moment in {@code valid_from} is kept as written. */
  static String cell(Row row, String column) {
    String moment = column.equals(VALID_FROM) ? row.raw(column).strip() : "";
    return moment.indexOf(':') >= 0 ? moment : row.text(column);
  }

  /**
   * The columns of a table.
   *
   * @param scales decimal places of the limits' currencies
   */
  static List<Column> of(String table, Scales scales) {
    return switch (table) {
      case "members" -> MEMBERS;
      case "limits" -> limits(scales);
      case "rates" -> RATES;
      case "currencies" -> CURRENCIES;
      case TableFiles.MATCHING -> MATCHING;
      case TableFiles.HOLIDAYS -> HolidayTable.COLUMNS;
      case TableFiles.DAY -> DAY;
      case TableFiles.FIX_SESSIONS -> FIX_SESSIONS;
      case TableFiles.VENUE_NAMES -> VenueNames.COLUMNS;
      case TableFiles.OWN_BANK -> OWN_BANK;
      case TableFiles.NETTING -> NETTING;
      case TableFiles.SETTLED_ELSEWHERE -> SETTLED_ELSEWHERE;
      case TableFiles.NOSTROS -> nostros(scales);
      case TableFiles.INSTRUCTIONS -> BankTableRows.instructionColumns();
      default -> throw new IllegalArgumentException(table);
    };
  }
}
