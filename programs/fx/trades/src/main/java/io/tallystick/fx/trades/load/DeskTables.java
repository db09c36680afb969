package io.tallystick.fx.trades.load;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Tolerance;
import io.tallystick.fx.trades.calendar.CutOff;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.rates.Rates;
import io.tallystick.fx.trades.rates.Valuation;
import io.tallystick.program.calendar.TimeText;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.error.ProgramError;
import io.tallystick.tables.Column;
import io.tallystick.tables.Row;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The desk's tables of members, currencies and rates.
 *
 * @param members by id, in the order of the file
 * @param cutOffs last moment of capture, by currency
 * @param instalments parts in which dues are paid in, by currency
 * @param tolerance of matching
 * @param ownBank empty for a club
 */
public record DeskTables(
    Map<String, Member> members,
    Map<String, CutOff> cutOffs,
    Map<String, Instalments> instalments,
    Rates rates,
    Tolerance tolerance,
    Optional<OwnBank> ownBank) {

  private static final Pattern RATE = Pattern.compile("[0-9]{1,12}(\\.[0-9]{1,12})?");
  private static final Pattern LEI = Pattern.compile("[A-Z0-9]{18}[0-9]{2}");
  private static final Pattern PPM = Pattern.compile("[0-9]{1,7}");

  /** Programs write 1.0 for 1, but 1.00 may mean a hundred cents, and 1.000 a thousand. */
  private static final Pattern TOLERANCE = Pattern.compile("[0-9]{1,7}(\\.0)?");

  /** Implied: rates are in dollars. */
  private static final Rates.Rate DOLLAR = new Rates.Rate("USD", BigDecimal.ONE, 0, Instant.EPOCH);

  /** Default matching cut-off on the value date. */
  private static final CutOff MATCHING_USUAL =
      new CutOff(LocalTime.of(6, 30), ZoneId.of("Europe/Zurich"));

  /** The tables of a club. */
  public DeskTables(
      Map<String, Member> members,
      Map<String, CutOff> cutOffs,
      Map<String, Instalments> instalments,
      Rates rates,
      Tolerance tolerance) {
    this(members, cutOffs, instalments, rates, tolerance, Optional.empty());
  }

  public Bics bics() {
    return new Bics(members.values());
  }

  /** The currencies in {@code currencies.csv}. */
  public static Set<String> currencyCodes(TableFiles files) throws IOException {
    return currenciesIn("currencies", files);
  }

  private static Set<String> currenciesIn(String table, TableFiles files) throws IOException {
    List<Column> columns = List.of(Column.currency("currency"));
    return new TreeSet<>(files.readSome(table, columns, row -> row.required("currency")));
  }

  /** The matching cut-off from {@code matching.csv}, or the default. */
  public static CutOff matching(TableFiles files) throws IOException {
    if (!files.names().contains(TableFiles.MATCHING)) {
      return MATCHING_USUAL;
    }
    List<CutOff> rows = files.read(TableFiles.MATCHING, TableColumns.MATCHING, DeskTables::cutOff);
    if (rows.size() != 1) {
      throw TableFiles.refused(
          DeskError.TABLE_MALFORMED,
          files.fileName(TableFiles.MATCHING),
          "it needs exactly one row below the header");
    }
    return rows.get(0);
  }

  /** Currencies in {@code rates.csv} that {@code currencies.csv} does not list. */
  public static Set<String> unusedRates(TableFiles files) throws IOException {
    Set<String> unused = currenciesIn("rates", files);
    unused.removeAll(currencyCodes(files));
    return unused;
  }

  /** Reads the tables, ignoring rates of currencies that the desk does not settle. */
  public static DeskTables read(TableFiles files, Scales scales) throws IOException {
    Map<String, CutOff> cutOffs = new HashMap<>();
    Map<String, Instalments> instalments = new HashMap<>();
    files.read(
        "currencies",
        TableColumns.CURRENCIES,
        row -> {
          String currency = row.required("currency");
          if (cutOffs.containsKey(currency)) {
            throw Lines.repeated("currency", currency);
          }
          cutOffs.put(currency, cutOff(row));
          instalments.put(
              currency, Instalments.parse(orDefault(row, "instalments", "1")).dueAt(dueTimes(row)));
          return currency;
        });
    List<Rates.Rate> rates =
        new ArrayList<>(files.readSome("rates", TableColumns.RATES, DeskTables::rate));
    rates.removeIf(rate -> !instalments.containsKey(rate.currency()));
    if (instalments.containsKey(DOLLAR.currency())
        && rates.stream().noneMatch(rate -> rate.currency().equals(DOLLAR.currency()))) {
      rates.add(DOLLAR);
    }
    Map<String, Member> members = members(files, scales);
    Tolerance tolerance = tolerance(files);
    return new DeskTables(
        members,
        cutOffs,
        instalments,
        new Rates(rates),
        tolerance,
        OwnBankTables.read(files, members, instalments.keySet(), tolerance));
  }

  /** {@link ClubTableRules} requires these cells of a club. */
  private static String orDefault(Row row, String column, String usual) {
    return row.text(column).isEmpty() ? usual : row.text(column);
  }

  private static Tolerance tolerance(TableFiles files) throws IOException {
    return files
        .readIfThere(TableFiles.MATCHING, TableColumns.MATCHING, DeskTables::tolerance)
        .stream()
        .findFirst()
        .orElse(Tolerance.NONE);
  }

  private static Tolerance tolerance(Row row) {
    String text = row.text("tolerance");
    if (text.isEmpty()) {
      return Tolerance.NONE;
    }
    if (!TOLERANCE.matcher(text).matches()
        || Integer.parseInt(Lines.whole(text)) > Tolerance.MINOR_UNITS_MAX) {
      throw Lines.invalid(
          "tolerance",
          text,
          "whole minor units from 0 to " + Tolerance.MINOR_UNITS_MAX + ", such as 1 for a cent");
    }
    return new Tolerance(Integer.parseInt(Lines.whole(text)));
  }

  private static Map<String, Member> members(TableFiles files, Scales scales) throws IOException {
    Map<String, Map<String, Long>> shortLimits =
        files.names().contains("limits") ? shortLimits(files, scales) : Map.of();
    Map<String, Member> members = new LinkedHashMap<>();
    Set<String> bics = new HashSet<>();
    Set<String> leis = new HashSet<>();
    files.readSome(
        "members",
        TableColumns.MEMBERS,
        row -> {
          String id = row.required("member");
          String column = "aggregate_limit_usd";
          long limit =
              MinorUnits.parse(orDefault(row, column, "0"), TableColumns.USD_SCALE, column);
          String bic = Bics.read(row.text("bic"));
          if (!bic.isEmpty() && !bics.add(Bics.full(bic))) {
            throw Lines.repeated("bic", bic);
          }
          Member member =
              new Member(
                  id,
                  row.text("name"),
                  new Limits(shortLimits.getOrDefault(id, Map.of()), limit),
                  bic,
                  lei(row, leis));
          return once(members.put(id, member), "member", id);
        });
    return members;
  }

  private static String lei(Row row, Set<String> seen) {
    String lei = row.text("lei").toUpperCase(Locale.ROOT);
    if (!lei.isEmpty() && !LEI.matcher(lei).matches()) {
      throw Lines.invalid("lei", lei, "an LEI: 18 letters or digits, then 2 check digits");
    }
    if (!lei.isEmpty() && !seen.add(lei)) {
      throw Lines.repeated("lei", lei);
    }
    return lei;
  }

  /** Limits by member and currency. */
  private static Map<String, Map<String, Long>> shortLimits(TableFiles files, Scales scales)
      throws IOException {
    Set<String> members =
        new HashSet<>(
            files.readSome(
                "members", List.of(Column.name("member")), row -> row.required("member")));
    Map<String, Map<String, Long>> limits = new HashMap<>();
    files.read(
        "limits",
        TableColumns.limits(scales),
        row -> {
          String member = row.required("member");
          String currency = row.required("currency");
          if (!members.contains(member)) {
            throw ProgramError.MEMBER_UNKNOWN
                .as(ErrorKind.INVALID)
                .field("member", member, files.fileName("members") + " does not list this member");
          }
          Long before =
              limits
                  .computeIfAbsent(member, id -> new HashMap<>())
                  .put(currency, amount(row, "short_limit", scales.of(currency)));
          return once(before, "currency", currency);
        });
    return limits;
  }

  static Rates.Rate rate(Row row) {
    return new Rates.Rate(row.required("currency"), usdRate(row), haircutPpm(row), validFrom(row));
  }

  private static List<CutOff> dueTimes(Row row) {
    return times(row, "due_at", "a time for each instalment, such as 08:00/09:00/10:00");
  }

  /** The times in a cell, separated by slashes, in the zone of the row's cut-off. */
  static List<CutOff> times(Row row, String column, String rule) {
    String text = row.text(column);
    try {
      return text.isEmpty()
          ? List.of()
          : Arrays.stream(text.split("/", -1))
              .map(time -> new CutOff(TimeText.time(time.strip()), cutOff(row).zone()))
              .toList();
    } catch (DateTimeException e) {
      throw Lines.invalid(column, text, rule);
    }
  }

  private static long amount(Row row, String column, int scale) {
    return MinorUnits.parse(row.required(column), scale, column);
  }

  private static BigDecimal usdRate(Row row) {
    String text = row.required("usd_rate");
    if (!RATE.matcher(text).matches() || new BigDecimal(text).signum() == 0) {
      throw Lines.invalid("usd_rate", text, "dollars for one unit, with a decimal point");
    }
    return new BigDecimal(text);
  }

  private static int haircutPpm(Row row) {
    String text = Lines.whole(row.required("haircut_ppm"));
    if (!PPM.matcher(text).matches() || Integer.parseInt(text) > Valuation.PPM) {
      throw Lines.invalid("haircut_ppm", text, "millionths, 0 to 1000000");
    }
    return Integer.parseInt(text);
  }

  private static Instant validFrom(Row row) {
    String text = TableColumns.cell(row, TableColumns.VALID_FROM);
    try {
      return TimeText.moment(text);
    } catch (DateTimeException e) {
      throw Lines.invalid(
          TableColumns.VALID_FROM,
          text,
          "a date such as 2026-11-12, or a moment with its zone: 2026-11-12T12:00Z is noon in UTC,"
              + " 2026-11-12T12:00+01:00 is noon an hour east of it");
    }
  }

  static CutOff cutOff(Row row) {
    String time = row.required("cut_off");
    String zone = row.required("zone");
    try {
      return new CutOff(TimeText.time(time), ZoneId.of(zone));
    } catch (DateTimeException e) {
      throw Lines.invalid(
          "cut_off", time + " " + zone, "a time such as 14:00 and a zone such as Europe/Berlin");
    }
  }

  /** Returns the key; fails with {@code row_repeated} if an earlier row had it. */
  private static String once(Object before, String column, String key) {
    if (before != null) {
      throw Lines.repeated(column, key);
    }
    return key;
  }

  /** The refusal of a bank that {@code members.csv} does not list. */
  public static TallystickException unknownMember(String member) {
    return ProgramError.MEMBER_UNKNOWN
        .as(ErrorKind.UNPROCESSABLE)
        .field(
            "member",
            member,
            "members.csv does not list this bank: add it and load the tables again");
  }

  /** Fails with {@code member_unknown} unless the tables list the bank. */
  public void requireMember(String bank) {
    if (!members.containsKey(bank)) {
      throw unknownMember(bank);
    }
  }
}
