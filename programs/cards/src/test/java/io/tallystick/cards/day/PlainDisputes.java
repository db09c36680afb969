package io.tallystick.cards.day;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Sales, disputes and what they move, in plain collections. Every case has the reason "paid". */
final class PlainDisputes {
  static final List<String> STAGES =
      List.of("chargeback", "representment", "pre-arbitration", "arbitration");
  private static final int[] DAYS = {120, 45, 30, 30};
  private static final long[] FEES = {100, 200, 300, 5_000};

  final List<PlainSale> sales = new ArrayList<>();
  final List<PlainCase> cases = new ArrayList<>();

  /** Sums of the open window by "MEMBER KIND". */
  Map<String, Long> window = new TreeMap<>();

  static final class PlainSale {
    String arn;
    String acquirer;
    String issuer;
    long amount;
    long interchange;
    long day;
    long claimed;
    long chargedBack;
  }

  static final class PlainCase {
    PlainSale sale;
    String name;

    /** Index of the latest stage; -1 before the chargeback. */
    int stage = -1;

    boolean isEnded;
    long contested;
    long day;

    boolean isOpen(long today) {
      return stage >= 0 && !isEnded && (stage == 3 || today <= day + DAYS[stage + 1]);
    }
  }

  private static long share(long amount, long part, long whole) {
    long twice = amount * part % whole * 2;
    long down = amount * part / whole;
    return twice > whole || (twice == whole && down % 2 == 1) ? down + 1 : down;
  }

  private void move(String kind, String from, String to, long amount) {
    window.merge(from + ' ' + kind, -amount, Long::sum);
    window.merge(to + ' ' + kind, amount, Long::sum);
  }

  void sell(String arn, String acquirer, String issuer, long amount, long today) {
    PlainSale sale = new PlainSale();
    sale.arn = arn;
    sale.acquirer = acquirer;
    sale.issuer = issuer;
    sale.amount = amount;
    sale.interchange = share(amount, 25, 10_000);
    sale.day = today;
    sales.add(sale);
    move("SALE", issuer, acquirer, amount);
    move("INTERCHANGE", acquirer, issuer, sale.interchange);
  }

  /** Returns the code of the rejection, or the stage. */
  String send(PlainCase one, String sender, String stage, long amount, long today) {
    PlainSale sale = one.sale;
    boolean isIssuer = sender.equals(sale.issuer);
    int index = STAGES.indexOf(stage);
    if (!isIssuer && !sender.equals(sale.acquirer)) {
      return "original_not_found";
    }
    if (one.isEnded
        || (index < 0 ? one.stage < 0 : index != one.stage + 1 || isIssuer == (index == 1))) {
      return "stage_out_of_order";
    }
    if (index == 0 ? today > sale.day + DAYS[0] : !one.isOpen(today)) {
      return "too_late";
    }
    if (amount > (index == 0 ? sale.amount - sale.claimed : one.contested)) {
      return "amount_exceeds_original";
    }
    if (index < 0) {
      return amount < one.contested ? "original_differs" : end(one, "ACCEPTANCE", !isIssuer);
    }
    sale.claimed += index == 0 ? amount : 0;
    if (index < 2) {
      toIssuer(sale, stage.toUpperCase(Locale.ROOT), index == 0 ? amount : -amount);
    }
    move("DISPUTE_FEE", sender, "NETWORK", index == 3 ? 0 : FEES[index]);
    one.stage = index;
    one.contested = amount;
    one.day = today;
    return stage;
  }

  void decide(PlainCase one, boolean issuerWins) {
    move("DISPUTE_FEE", issuerWins ? one.sale.acquirer : one.sale.issuer, "NETWORK", FEES[3]);
    end(one, "ARBITRATION", issuerWins);
  }

  private String end(PlainCase one, String kind, boolean issuerWins) {
    long has = one.stage == 0 ? one.contested : 0;
    toIssuer(one.sale, kind, (issuerWins ? one.contested : 0) - has);
    one.isEnded = true;
    return "acceptance";
  }

  private void toIssuer(PlainSale sale, String kind, long amount) {
    long returned = share(sale.interchange, sale.chargedBack, sale.amount);
    sale.chargedBack += amount;
    move(kind, sale.acquirer, sale.issuer, amount);
    move(
        "DISPUTE_INTERCHANGE",
        sale.issuer,
        sale.acquirer,
        share(sale.interchange, sale.chargedBack, sale.amount) - returned);
  }
}
