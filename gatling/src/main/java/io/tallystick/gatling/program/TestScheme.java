package io.tallystick.gatling.program;

import io.tallystick.traffic.card.TestCard;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * A card scheme with one acquirer and one issuer. Besides its funded cards, the issuer has a
 * twentieth as many that run out of funds within a few purchases. A smaller scheme's cards are part
 * of every larger one.
 *
 * @param fundedCards 1 to {@link #FUNDED_CARDS_MAX}, or to {@link #ROUTED_CARDS_MAX}
 * @param isRouted whether the issuer keeps the cards on its own host
 */
public record TestScheme(int fundedCards, boolean isRouted) {
  /** With the others, they fit into one file of cards. */
  public static final int FUNDED_CARDS_MAX = 200_000;

  public static final int ROUTED_CARDS_MAX = 100_000_000;

  public static final String ACQUIRER_BIN = "541333";

  /** A second range of the issuer, since one with kept cards cannot be routed. */
  public static final String ROUTED_BIN = "411112";

  /** The issuer, and the subfolder with its certificate. */
  public static final String ISSUER = "TESTISS";

  private static final String ISSUER_BIN = "411111";
  private static final int FUNDED_FIRST = 100_000_000;
  private static final int LOW_FIRST = 200_000_000;
  private static final int FUNDED_PER_LOW = 20;
  private static final long FUNDED_CENTS = 100_000_000;
  private static final long LOW_CENTS = 50;
  private static final YearMonth EXPIRY = YearMonth.of(2049, 12);

  public TestCard drawFunded(RandomGenerator random) {
    return card(FUNDED_FIRST + random.nextInt(fundedCards));
  }

  public TestCard drawLowOnFunds(RandomGenerator random) {
    return card(LOW_FIRST + random.nextInt(lowCards()));
  }

  public static boolean isLowOnFunds(TestCard card) {
    return isLowOnFunds(card.number());
  }

  public static boolean isLowOnFunds(String number) {
    return Integer.parseInt(number.substring(ISSUER_BIN.length(), number.length() - 1))
        >= LOW_FIRST;
  }

  private int lowCards() {
    return Math.max(1, fundedCards / FUNDED_PER_LOW);
  }

  private TestCard card(int account) {
    return TestCard.withCheckDigit((isRouted ? ROUTED_BIN : ISSUER_BIN) + account, "EUR", EXPIRY);
  }

  public ProgramSetup setup(int port) {
    Map<String, String> files = new HashMap<>();
    files.put("tables/members.csv", "member,currencies\nTESTACQ,EUR\nTESTISS,EUR\n");
    files.put("tables/caps.csv", "member,currency,stop_at\nTESTACQ,EUR,none\nTESTISS,EUR,none\n");
    files.put("tables/interchange.csv", "kind,currency,ppm\nsale,EUR,2000\nrefund,EUR,0\n");
    String bins =
        "from,to,member,country,routed\n%1$s,%1$s,TESTACQ,AT,\n%2$s,%2$s,TESTISS,DE,\n"
            .formatted(ACQUIRER_BIN, ISSUER_BIN);
    if (isRouted) {
      bins += "%1$s,%1$s,TESTISS,DE,yes\n".formatted(ROUTED_BIN);
    } else {
      files.put(
          "cards.csv",
          "card,currency,expiry,amount,reference\n"
              + rows(FUNDED_FIRST, fundedCards, FUNDED_CENTS)
              + rows(LOW_FIRST, lowCards(), LOW_CENTS));
    }
    files.put("tables/bins.csv", bins);
    files.put(
        ProgramSetup.SCRIPT,
        ProgramSetup.script("cards.sh")
            .replace("@PORT@", Integer.toString(port))
            .replace("@ROUTED@", Boolean.toString(isRouted)));
    return new ProgramSetup(files, "listening on ", /* usesTls= */ false);
  }

  private String rows(int firstAccount, int count, long cents) {
    StringBuilder rows = new StringBuilder();
    for (int account = firstAccount; account < firstAccount + count; account++) {
      TestCard card = card(account);
      rows.append(card.number() + ",EUR," + card.expiryDigits() + ',' + cents + ",load-test\n");
    }
    return rows.toString();
  }
}
