package io.tallystick.fx.trades.load;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.load.FixSession.ResetFlag;
import io.tallystick.tables.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The columns of {@code fix-sessions} that state the desk's logon. The table is stored on the
 * ledger, so a cell with a secret is refused, and no refusal quotes a cell that may have one.
 */
final class LogonColumns {
  static final String USER = "user";
  static final String TAGS = "logon_tags";
  static final String SNI = "sni";
  static final String RESET = "reset_on_logon";

  private static final int USERNAME = 553;

  /** RawData, the passwords, and their encrypted forms, whatever separates the tags. */
  private static final Pattern SECRET =
      Pattern.compile("(?<![0-9])0*(96|554|925|1402|1404)\\s*[=:]");

  /** QuickFIX/J would replace <code>${name}</code> by a system property. */
  private static final String VALUE = "(?:(?!\\$\\{)[ -~]){1,128}";

  private static final Pattern TAG = Pattern.compile("([1-9][0-9]{0,4}) *= *(" + VALUE + ')');

  /** Java sends no name without a dot, and no IP address. */
  private static final Pattern SERVER_NAME =
      Pattern.compile(
          "(?i)(?=.{1,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)+[a-z][a-z0-9]{0,62}");

  static final Set<Integer> SET_BY_SESSION =
      Set.of(8, 9, 10, 34, 35, 43, 49, 52, 56, 95, 97, 98, 108, 122, 141, 464, 789, 1137);

  private LogonColumns() {}

  static void requireHostAndNoSecret(Row row, List<String> columns) {
    for (String column : columns) {
      if (SECRET.matcher(row.text(column)).find()) {
        throw refused(
            column,
            "a password or RawData would be stored on the ledger: put it into a file in the folder of --fix-tls");
      }
      if (!row.text(column).isEmpty() && row.text("host").isEmpty()) {
        throw refused(column, "it is only for a session with a host");
      }
    }
  }

  static FixSession.Logon read(Row row) {
    requireHostAndNoSecret(row, List.of(USER, TAGS, SNI, RESET));
    return new FixSession.Logon(
        tags(row),
        FixSessionTable.optional(
            row, SNI, SERVER_NAME.asMatchPredicate(), "a host name such as fix.venue.example"),
        resetFlag(row));
  }

  private static Map<Integer, String> tags(Row row) {
    Map<Integer, String> tags = new HashMap<>();
    if (!row.text(USER).isEmpty()) {
      if (!row.text(USER).matches(VALUE)) {
        throw refused(USER, "up to 128 printable ASCII characters, without ${");
      }
      tags.put(USERNAME, row.text(USER));
    }
    for (Map.Entry<Integer, String> field : fields(row, TAGS, "50=FX|57=DROP")) {
      int tag = field.getKey();
      if (SET_BY_SESSION.contains(tag) || tags.put(tag, field.getValue()) != null) {
        throw refused(TAGS, "the logon already has tag " + tag + ", or the session controls it");
      }
    }
    return Map.copyOf(tags);
  }

  /** The tags and values of a cell, in their order. */
  static List<Map.Entry<Integer, String>> fields(Row row, String column, String example) {
    List<Map.Entry<Integer, String>> fields = new ArrayList<>();
    for (String field : row.text(column).split("\\|", -1)) {
      if (field.isBlank()) {
        continue;
      }
      Matcher stated = TAG.matcher(field.strip());
      if (!stated.matches() || stated.group(2).matches(".*[ ,;][0-9]+=.*")) {
        throw refused(column, "fields with a bar between them, such as " + example);
      }
      fields.add(Map.entry(Integer.parseInt(stated.group(1)), stated.group(2)));
    }
    return fields;
  }

  private static ResetFlag resetFlag(Row row) {
    Optional<String> stated =
        FixSessionTable.optional(
            row,
            RESET,
            text -> text.matches("(?i)never|first|every"),
            "never, first or every: the logons that have 141=Y");
    ResetFlag flag = ResetFlag.valueOf(stated.orElse("never").toUpperCase(Locale.ROOT));
    if (flag == ResetFlag.FIRST && row.text("reset_at").isEmpty()) {
      throw Lines.invalid(RESET, row.text(RESET), "it requires reset_at, which ends each period");
    }
    return flag;
  }

  static TallystickException refused(String column, String rule) {
    return Lines.invalid(column, "***", rule);
  }
}
