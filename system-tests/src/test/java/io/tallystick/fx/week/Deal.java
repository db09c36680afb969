package io.tallystick.fx.week;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;

/**
 * A trade as both dealers have agreed it.
 *
 * @param bought minor units of the base currency, negative if bank A sells them
 */
record Deal(
    int number,
    String bank,
    Currency base,
    Currency quote,
    long bought,
    BigDecimal rate,
    LocalDate traded,
    LocalDate valueDate) {
  static final String COLUMNS =
      "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date,action,replaces\n";

  /** Amounts are round and rates are close, so both amounts and common references recur. */
  static Deal random(Random random, int number, String bank, LocalDate day) {
    Currency other =
        List.of(Currency.EUR, Currency.EUR, Currency.GBP, Currency.JPY).get(random.nextInt(4));
    long bought = (1 + random.nextInt(20)) * (random.nextBoolean() ? 25_000_000L : -25_000_000L);
    int pips = random.nextInt(40);
    LocalDate tomorrow = other.valueDateAfter(day);
    LocalDate spot = other.valueDateAfter(tomorrow);
    if (other == Currency.JPY) {
      return new Deal(
          number,
          bank,
          Currency.USD,
          other,
          bought,
          BigDecimal.valueOf(15_600 + pips, 2),
          day,
          spot);
    }
    BigDecimal rate = BigDecimal.valueOf((other == Currency.EUR ? 11_000 : 12_500) + pips, 4);
    return new Deal(
        number,
        bank,
        other,
        Currency.USD,
        bought,
        rate,
        day,
        random.nextInt(10) == 0 ? tomorrow : spot);
  }

  /** Equal for identical deals. */
  Deal terms() {
    return new Deal(0, bank, base, quote, bought, rate, traded, valueDate);
  }

  /** The same deal under a new id, at a rate that is a pip higher. */
  Deal rebooked(int newNumber) {
    return new Deal(newNumber, bank, base, quote, bought, rate.add(rate.ulp()), traded, valueDate);
  }

  String ourId() {
    return "T" + number;
  }

  private long sold() {
    return BigDecimal.valueOf(bought, base.scale)
        .multiply(rate)
        .movePointRight(quote.scale)
        .longValueExact();
  }

  /** Field 22C has the rate's last four digits before its trailing zeros. */
  private String commonReference() {
    return "AAAAFF%04d%sFF"
        .formatted(rate.stripTrailingZeros().unscaledValue().intValue() % 10_000, bank.repeat(4));
  }

  /** Our payment, then theirs. */
  List<Payment> legs() {
    Payment first = new Payment(bank, base, valueDate, bought, commonReference());
    Payment second = new Payment(bank, quote, valueDate, -sold(), commonReference());
    return bought < 0 ? List.of(first, second) : List.of(second, first);
  }

  String row() {
    return row(ourId(), ",");
  }

  private String row(String id, String change) {
    return "%s,A,%s,%s,%s,%s,%s,%s,%s,%s,%s,%s\n"
        .formatted(
            id,
            bank,
            bought > 0 ? "buy" : "sell",
            base,
            quote,
            base.decimal(bought),
            quote.decimal(sold()),
            rate,
            traded,
            valueDate,
            change);
  }

  String cancellingRow() {
    return row(ourId() + 'C', "cancel," + ourId());
  }

  String confirmation() {
    return mt300(":20:FX%07d\n:22A:NEWT".formatted(number * 7));
  }

  String cancellation() {
    return mt300(":20:CX%07d\n:21:FX%1$07d\n:22A:CANC".formatted(number * 7));
  }

  private String mt300(String references) {
    Currency paid = legs().get(0).currency();
    Currency received = legs().get(1).currency();
    boolean nets = Tables.NETTING.contains(bank);
    return Swift.message(
        300,
        Swift.bic(bank),
        traded,
        String.join(
            "\n",
            ":15A:",
            references,
            ":22C:" + commonReference(),
            ":82A:" + Swift.bic(bank) + "XXX",
            ":87A:AAAADEFFXXX",
            ":15B:",
            ":30T:" + Swift.date(traded),
            ":30V:" + Swift.date(valueDate),
            ":36:" + rate.toPlainString().replace('.', ','),
            ":32B:" + paid + paid.swift(legs().get(0).amount()),
            nets ? ":57J:/NOSI/NETS" : ":57A:/" + paid.account(bank) + '\n' + paid.agentBic,
            ":33B:" + received + received.swift(legs().get(1).amount()),
            nets ? ":57J:/NOSI/NETS" : ":57A:" + received.nostroBic,
            ""));
  }
}
