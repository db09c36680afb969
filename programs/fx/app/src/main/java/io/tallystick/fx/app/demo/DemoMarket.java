package io.tallystick.fx.app.demo;

import io.tallystick.program.currency.SettlementZones;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Fictitious banks, currencies and tables of the demonstration. */
public final class DemoMarket {
  /** The banks. The last one funds late. */
  public static final List<String> BANKS =
      List.of("ALPHA", "BRAVO", "CEDAR", "DELTA", "ECHO", "FJORD");

  /** The bank that funds late. */
  public static final String LATE = BANKS.get(BANKS.size() - 1);

  /** Dollars for one unit of each currency. */
  static final Map<String, BigDecimal> USD_RATES =
      Map.of(
          "USD", BigDecimal.ONE,
          "EUR", new BigDecimal("1.1000"),
          "GBP", new BigDecimal("1.3000"),
          "JPY", new BigDecimal("0.0067"),
          "CHF", new BigDecimal("1.1500"));

  /** Decimal places of amounts. */
  static final Map<String, Integer> SCALES =
      Map.of("USD", 2, "EUR", 2, "GBP", 2, "JPY", 0, "CHF", 2);

  /** Quotes of the pairs, most traded first. */
  static final List<String> PAIRS =
      List.of("EUR/USD", "USD/JPY", "GBP/USD", "USD/CHF", "EUR/GBP", "EUR/JPY", "EUR/CHF");

  /** Letters that begin a BIC. */
  private static final int BANK_CODE = 4;

  private static final String CURRENCIES =
      """
      currency,cut_off,zone,instalments,due_at
      USD,23:59,America/New_York,34/33/33,02:00/03:00/05:00
      EUR,23:59,Europe/Berlin,34/33/33,08:00/09:00/11:00
      GBP,23:59,Europe/London,34/33/33,07:00/08:00/10:00
      JPY,23:59,Asia/Tokyo,50/50,16:00/17:00
      CHF,23:59,Europe/Zurich,34/33/33,08:00/09:00/11:00
      """;

  private static final String LIMITS =
      """
      %1$s,USD,20000000.00
      %1$s,EUR,15000000.00
      %1$s,GBP,15000000.00
      %1$s,JPY,2500000000
      %1$s,CHF,15000000.00
      """;

  /** The settlement bank of each currency. */
  private static final Map<String, String> SETTLEMENT_BANKS =
      Map.of(
          "USD", "SETTUS33",
          "EUR", "SETTDEFF",
          "GBP", "SETTGB2L",
          "JPY", "SETTJPJT",
          "CHF", "SETTCHZZ");

  private DemoMarket() {}

  /** Value of an amount without a haircut, for charts. */
  static double dollars(long minor, String currency) {
    return BigDecimal.valueOf(minor, SCALES.get(currency))
        .multiply(USD_RATES.get(currency))
        .doubleValue();
  }

  /**
   * Writes the tables as CSV files.
   *
   * @param validFrom first day of the rates
   */
  public static void writeTables(Path folder, LocalDate validFrom) throws IOException {
    Files.createDirectories(folder);
    StringBuilder members = new StringBuilder("member,name,aggregate_limit_usd\n");
    StringBuilder limits = new StringBuilder("member,currency,short_limit\n");
    for (String bank : BANKS) {
      String name = bank.charAt(0) + bank.substring(1).toLowerCase(Locale.ROOT);
      members.append(bank).append(',').append(name).append(" Bank,50000000.00\n");
      limits.append(LIMITS.formatted(bank));
    }
    StringBuilder rates = new StringBuilder("currency,usd_rate,haircut_ppm,valid_from\n");
    for (String currency : USD_RATES.keySet()) {
      int haircutPpm = currency.equals("USD") ? 0 : 50_000;
      rates.append(
          "%s,%s,%s,%s\n".formatted(currency, USD_RATES.get(currency), haircutPpm, validFrom));
    }
    Files.writeString(folder.resolve("members.csv"), members);
    Files.writeString(folder.resolve("limits.csv"), limits);
    Files.writeString(folder.resolve("rates.csv"), rates);
    Files.writeString(folder.resolve("currencies.csv"), CURRENCIES);
  }

  /**
   * Writes the tables of settlement banks. The opening balances pay the banks' charges.
   *
   * @param now the accounts' first day is today in each currency's zone
   */
  public static void writeBankTables(Path folder, Instant now) throws IOException {
    StringBuilder nostros =
        new StringBuilder("nostro,currency,use,bic,account,own_bic,from,opening_balance\n");
    StringBuilder instructions = new StringBuilder("member,currency,bic,account\n");
    SETTLEMENT_BANKS.forEach(
        (currency, bic) -> {
          LocalDate today = LocalDate.ofInstant(now, SettlementZones.of(currency));
          nostros.append(
              "%1$s-1,%1$s,fx,%2$s,DEMO-%1$s,DESKCHZZ,%3$s,100000%n"
                  .formatted(currency, bic, today));
          for (String bank : BANKS) {
            instructions.append(
                "%1$s,%2$s,%3$sCHZZ,%1$s-%2$s%n"
                    .formatted(bank, currency, bank.substring(0, BANK_CODE)));
          }
        });
    Files.writeString(folder.resolve("nostros.csv"), nostros);
    Files.writeString(folder.resolve("settlement-instructions.csv"), instructions);
  }
}
