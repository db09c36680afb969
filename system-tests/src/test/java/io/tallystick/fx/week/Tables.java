package io.tallystick.fx.week;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/**
 * Bank A's reference data. Three counterparties have tight limits, and two accounts start empty.
 */
final class Tables {
  static final LocalDate START = LocalDate.of(2027, 2, 10);
  static final List<String> BANKS =
      List.of("B", "C", "D", "E", "F", "G", "H", "I", "J", "K", "L", "M", "N", "O");
  static final List<String> NETTING = BANKS.subList(0, 4);

  /** Their limit is below the smallest deal. */
  static final List<String> TIGHT = List.of("D", "L", "M");

  /** Minor units that cover the week in any currency. */
  static final long AMPLE_CASH = 5_000_000_000_000L;

  private Tables() {}

  /** Treasury funds euros and pounds only with what the desk asks for. */
  static long openingBalance(Currency currency) {
    return currency == Currency.EUR || currency == Currency.GBP ? 0 : AMPLE_CASH;
  }

  /** The euro and sterling banks send no notices, and their statements come after office hours. */
  private static String receiptTerms(Currency currency) {
    return switch (currency) {
      case USD -> "yes,25.00,";
      case JPY -> "no,,";
      case EUR, GBP -> "no,,06:00";
    };
  }

  static Map<String, String> all() {
    StringBuilder members =
        new StringBuilder("member,name,aggregate_limit_usd,bic\nA,Bank A,,AAAADEFF\n");
    StringBuilder netting = new StringBuilder("member,currency,cut_off,zone,days_before\n");
    StringBuilder instructions = new StringBuilder("member,currency,bic,account,agent\n");
    StringBuilder nostros =
        new StringBuilder(
            "nostro,currency,use,bic,account,own_bic,service,from,opening_balance,shared,claim_tolerance,statement_due\n");
    BANKS.forEach(
        bank ->
            members.append(
                "%s,Bank %1$s,%d,%s\n"
                    .formatted(
                        bank, TIGHT.contains(bank) ? 200_000 : 9_000_000_000L, Swift.bic(bank))));
    for (Currency one : Currency.values()) {
      nostros.append(
          "%s-1,%1$s,fx,%s,%s,AAAADEFF,swift.cbprplus.03,%s,%s,%s\n"
              .formatted(
                  one,
                  one.nostroBic,
                  one.account("A"),
                  START,
                  one.decimal(openingBalance(one)),
                  receiptTerms(one)));
      for (String bank : BANKS) {
        instructions.append(
            "%s,%s,%s,%s,%s\n"
                .formatted(bank, one, Swift.bic(bank), one.account(bank), one.agentBic));
      }
      for (String bank : NETTING) {
        netting.append(
            "%s,%s,%s\n".formatted(bank, one, one == Currency.JPY ? "14:00,UTC,1" : "09:00,UTC,"));
      }
    }
    return Map.of(
        "own-bank",
        "member\nA\n",
        "members",
        members.toString(),
        "netting",
        netting.toString(),
        "settlement-instructions",
        instructions.toString(),
        "nostros",
        nostros.toString(),
        "rates",
        """
        currency,usd_rate,haircut_ppm,valid_from
        EUR,1.1,0,2027-01-01
        GBP,1.25,0,2027-01-01
        JPY,0.0064,0,2027-01-01
        """,
        "currencies",
        """
        currency,cut_off,zone,instalments,runs_at,orders_at
        EUR,17:00,Europe/Berlin,,11:00/15:30,09:00
        GBP,17:00,Europe/London,,10:00/14:30,08:00
        USD,17:00,America/New_York,,05:00/09:30,05:00
        JPY,14:00,Asia/Tokyo,,19:00/23:30,09:00
        """);
  }
}
