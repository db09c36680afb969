package io.tallystick.fx.trades.load;

import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.rates.Rates;
import java.io.IOException;
import java.time.Instant;
import java.util.Set;

/**
 * Validates tables before they take effect. Tables already in force are not checked, so they stay
 * readable.
 */
public final class LoadRules {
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
  public void check(DeskTables now, Rates before, boolean ratesChecked, Instant moment)
      throws IOException {
    if (fresh.contains(TableFiles.MEMBERS)) {
      checkMembers();
    }
    if (fresh.contains(TableFiles.HOLIDAYS)) {
      DeskHolidays.requireKnown(files, now.instalments().keySet());
    }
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
