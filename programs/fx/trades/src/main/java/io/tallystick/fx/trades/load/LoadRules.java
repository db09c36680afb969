package io.tallystick.fx.trades.load;

import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.rates.Rates;
import io.tallystick.program.currency.SwiftCurrency;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Validates tables before they take effect. Tables already in force are not checked, so they stay
 * readable.
 */
public final class LoadRules {
  /** All their columns are required, and other systems export them with further ones. */
  private static final Set<String> WITHOUT_DEFAULTS = Set.of("rates", "limits");

  private final TableFiles files;
  private final Set<String> fresh;

  /**
   * The rules for a folder's tables together with the unchanged ones.
   *
   * @param fresh names of the tables in the folder
   */
  public LoadRules(TableFiles files, Set<String> fresh) {
    this.files = files;
    this.fresh = Set.copyOf(fresh);
  }

  /**
   * Fails with the code of the first violated rule.
   *
   * @param before rates in force
   * @param ratesChecked whether an operator has confirmed unusual rates
   */
  public void check(DeskRules rules, Rates before, boolean ratesChecked, Instant moment)
      throws IOException {
    DeskTables now = rules.tables();
    for (String name : TableFiles.NAMES) {
      if (fresh.contains(name) && !WITHOUT_DEFAULTS.contains(name)) {
        files.refuseUnknownColumns(name, rules.scales());
      }
    }
    if (fresh.contains(TableFiles.MEMBERS)) {
      checkMembers();
    }
    if (fresh.contains(TableFiles.HOLIDAYS)) {
      DeskHolidays.requireKnown(files, now.instalments().keySet());
    }
    if (fresh.contains(TableFiles.NOSTROS)) {
      BankTableFiles.checkNewNostros(files, rules.scales());
    }
    if (fresh.contains(TableFiles.FIX_SESSIONS)) {
      FixSessionTable.checkNew(files, now.members().keySet());
    }
    requireOneYuan(now, before, moment);
    RateRules rates = RateRules.read(files);
    if (fresh.contains("rates")) {
      rates.requireOneAtATime();
    }
    rates.requireAll(now.instalments().keySet(), files.fileName("currencies"));
    for (String currency : now.instalments().keySet()) {
      if (before.find(currency, moment).isPresent()
          && now.rates().find(currency, moment).isEmpty()) {
        throw Rates.rateMissing(
            currency,
            "no rate in " + files.fileName("rates") + " is valid now: keep the previous rows");
      }
    }
    if (!ratesChecked) {
      rates.requireUsual(now.rates().changes(before));
    }
  }

  /** A desk that already settles both may have balances in both, and could remove neither. */
  private void requireOneYuan(DeskTables now, Rates before, Instant moment) {
    List<String> both = List.of(SwiftCurrency.YUAN, SwiftCurrency.OFFSHORE_YUAN);
    if (now.instalments().keySet().containsAll(both)
        && both.stream().anyMatch(one -> before.find(one, moment).isEmpty())) {
      throw TableFiles.refused(
          DeskError.TABLE_MALFORMED,
          files.fileName("currencies"),
          "Swift's messages state both CNY and CNH as CNY: keep one of them, and settle the other at another desk");
    }
  }

  /**
   * Names appear on terminals and in payment orders, and notes cannot contain control characters.
   */
  private void checkMembers() throws IOException {
    files.read(
        TableFiles.MEMBERS,
        TableColumns.MEMBERS,
        row -> {
          TradeId.requireBank(row.required("member"), "member");
          String name = row.text("name");
          if (name.codePoints().anyMatch(Character::isISOControl)) {
            throw Lines.invalid(
                "name", name.replaceAll("\\p{Cntrl}", "?"), "text without control characters");
          }
          return name;
        });
  }
}
