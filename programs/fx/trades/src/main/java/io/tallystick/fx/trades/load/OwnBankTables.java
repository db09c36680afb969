package io.tallystick.fx.trades.load;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.Tolerance;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.tables.Row;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The tables that make a desk one bank's own. */
final class OwnBankTables {
  /** All amounts of a fixing have to fit into one note. */
  private static final int NETTED_CURRENCIES_MAX = 25;

  private static final Pattern DAYS_BEFORE = Pattern.compile("[0-2]?");

  private OwnBankTables() {}

  /** Empty for a club. */
  static Optional<String> member(TableFiles files) throws IOException {
    List<String> rows =
        files.readIfThere(
            TableFiles.OWN_BANK, TableColumns.OWN_BANK, row -> row.required("member"));
    if (rows.size() > 1) {
      throw TableFiles.refused(
          DeskError.TABLE_MALFORMED,
          files.fileName(TableFiles.OWN_BANK),
          "it has at most one row below the header");
    }
    return rows.stream().findFirst();
  }

  /** Empty for a club. Refuses the rows of other tables that do not apply to the kind of desk. */
  static Optional<OwnBank> read(
      TableFiles files, Map<String, Member> members, Set<String> currencies, Tolerance tolerance)
      throws IOException {
    Optional<String> own = member(files);
    Map<String, Map<String, OwnBank.Netting>> netting = new HashMap<>();
    files.readIfThere(
        TableFiles.NETTING,
        TableColumns.NETTING,
        row -> add(row, own, members.keySet(), currencies, netting));
    Map<String, Map<String, SettlementSystem>> elsewhere =
        elsewhere(files, own, members.keySet(), currencies);
    if (own.isEmpty()) {
      return Optional.empty();
    }
    if (!members.containsKey(own.get())) {
      throw refused(
          files,
          TableFiles.OWN_BANK,
          files.fileName(TableFiles.MEMBERS) + " does not list " + own.get());
    }
    if (!tolerance.equals(Tolerance.NONE)) {
      throw refused(
          files,
          TableFiles.MATCHING,
          "confirmations must match exactly at a bank's own desk: remove the tolerance");
    }
    for (Member member : members.values()) {
      if (member.bic().isEmpty()) {
        throw refused(
            files,
            TableFiles.MEMBERS,
            "confirmations name each bank by its BIC: add the bic of " + member.id());
      }
      if (member.limits().shortByCurrency().values().stream().anyMatch(limit -> limit != 0)) {
        throw refused(
            files,
            "limits",
            "short limits apply to a club only: state a counterparty's limit in the column aggregate_limit_usd of members");
      }
    }
    return Optional.of(new OwnBank(own.get(), netting, PaymentTimes.read(files), elsewhere));
  }

  private static OwnBank.Netting add(
      Row row,
      Optional<String> own,
      Set<String> members,
      Set<String> currencies,
      Map<String, Map<String, OwnBank.Netting>> netting) {
    String member = row.required("member");
    String currency = row.required("currency");
    requireKnown(row, own, members, currencies);
    String days = Lines.whole(row.text("days_before"));
    if (!DAYS_BEFORE.matcher(days).matches()) {
      throw Lines.invalid(
          "days_before",
          row.text("days_before"),
          "0, 1 or 2 settlement days before the value date");
    }
    OwnBank.Netting terms =
        new OwnBank.Netting(DeskTables.cutOff(row), days.isEmpty() ? 0 : Integer.parseInt(days));
    Map<String, OwnBank.Netting> byCurrency =
        netting.computeIfAbsent(member, any -> new HashMap<>());
    if (byCurrency.put(currency, terms) != null) {
      throw Lines.repeated("currency", currency);
    }
    if (byCurrency.size() > NETTED_CURRENCIES_MAX) {
      throw Lines.invalid(
          "currency",
          currency,
          "at most " + NETTED_CURRENCIES_MAX + " currencies are netted with one counterparty");
    }
    return terms;
  }

  private static Map<String, Map<String, SettlementSystem>> elsewhere(
      TableFiles files, Optional<String> own, Set<String> members, Set<String> currencies)
      throws IOException {
    Map<String, Map<String, SettlementSystem>> systems = new HashMap<>();
    files.readIfThere(
        TableFiles.SETTLED_ELSEWHERE,
        TableColumns.SETTLED_ELSEWHERE,
        row -> {
          requireKnown(row, own, members, currencies);
          SettlementSystem system = SettlementSystem.parse("system", row.required("system"));
          String currency = row.text("currency");
          if (systems
                  .computeIfAbsent(row.text("member"), any -> new HashMap<>())
                  .put(currency, system)
              != null) {
            throw Lines.repeated("currency", currency);
          }
          return system;
        });
    return systems;
  }

  private static void requireKnown(
      Row row, Optional<String> own, Set<String> members, Set<String> currencies) {
    String member = row.required("member");
    String currency = row.required("currency");
    if (own.isEmpty() || own.get().equals(member) || !members.contains(member)) {
      throw Lines.invalid(
          "member", member, "a counterparty in members, of the bank that the table own-bank names");
    }
    if (!currencies.contains(currency)) {
      throw Lines.invalid("currency", currency, "a currency that the table currencies lists");
    }
  }

  private static TallystickException refused(TableFiles files, String table, String rule) {
    String file = files.fileName(table);
    return TableFiles.refused(DeskError.TABLE_MALFORMED, file, rule);
  }
}
