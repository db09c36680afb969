package io.tallystick.fx.app.demo;

import io.tallystick.fx.trades.load.DeskTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The fictitious banks and tables of the demonstration of a bank's own desk. */
public final class BilateralMarket {
  static final String OWN = "ALPHA";

  /** Nets, and pays first. */
  static final String FIRST = "BRAVO";

  static final String GROSS = "CEDAR";

  /** Confirms one trade with a difference. */
  static final String DIFFERING = "DELTA";

  static final String SHORT = "ECHO";

  static final List<String> COUNTERPARTIES = List.of(FIRST, GROSS, DIFFERING, SHORT);
  static final List<String> CURRENCIES = List.of("EUR", "USD");
  static final int CENTS_PLACES = 2;

  private static final Map<String, String> TABLES =
      Map.of(
          "own-bank",
          "member\nALPHA\n",
          "members",
          """
          member,name,aggregate_limit_usd,bic
          ALPHA,Alpha Bank,,ALPHCHZZ
          BRAVO,Bravo Bank,,BRAVCHZZ
          CEDAR,Cedar Bank,5000000.00,CEDACHZZ
          DELTA,Delta Bank,,DELTCHZZ
          ECHO,Echo Bank,3000000.00,ECHOCHZZ
          """,
          "currencies",
          "currency,cut_off,zone,instalments\nEUR,16:00,Europe/Berlin,\nUSD,17:00,America/New_York,\n",
          "rates",
          "currency,usd_rate,haircut_ppm,valid_from\nEUR,1.1,0,2026-01-01\n",
          // Only its zone counts, as that of the pages.
          "matching",
          "cut_off,zone\n23:59,Europe/Berlin\n",
          "netting",
          """
          member,currency,cut_off,zone
          BRAVO,EUR,10:00,Europe/Berlin
          BRAVO,USD,10:00,Europe/Berlin
          DELTA,EUR,10:00,Europe/Berlin
          DELTA,USD,10:00,Europe/Berlin
          ECHO,EUR,10:00,Europe/Berlin
          ECHO,USD,10:00,Europe/Berlin
          """);

  private BilateralMarket() {}

  /** Whether an earlier run has loaded these tables. */
  public static boolean isItsDesk(DeskTables tables) {
    return tables
        .ownBank()
        .map(own -> tables.members().get(own.member()).bic())
        .equals(Optional.of(bic(OWN)));
  }

  static String bic(String bank) {
    return bank.substring(0, 4) + "CHZZ";
  }

  /** Writes all tables as CSV files. The nostro accounts begin empty. */
  public static void writeTables(Path folder) throws IOException {
    Files.createDirectories(folder);
    for (Map.Entry<String, String> table : TABLES.entrySet()) {
      Files.writeString(folder.resolve(table.getKey() + ".csv"), table.getValue());
    }
    Files.writeString(
        folder.resolve("nostros.csv"),
        """
        nostro,currency,use,bic,account,own_bic,from,opening_balance,shared
        EUR-1,EUR,fx,SETTDEFF,DEMO-EUR,ALPHCHZZ,2026-01-01,0,no
        USD-1,USD,fx,SETTUS33,DEMO-USD,ALPHCHZZ,2026-01-01,0,no
        """);
    StringBuilder instructions = new StringBuilder("member,currency,bic,account\n");
    for (String bank : List.of(OWN, FIRST, GROSS, DIFFERING, SHORT)) {
      for (String currency : CURRENCIES) {
        instructions.append("%1$s,%2$s,%3$s,%1$s-%2$s\n".formatted(bank, currency, bic(bank)));
      }
    }
    Files.writeString(folder.resolve("settlement-instructions.csv"), instructions);
  }
}
