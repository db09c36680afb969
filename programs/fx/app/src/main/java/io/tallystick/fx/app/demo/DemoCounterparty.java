package io.tallystick.fx.app.demo;

import io.tallystick.fx.formats.swift.Mt300Writer;
import io.tallystick.fx.formats.swift.Mt370Writer;
import io.tallystick.fx.formats.swift.NetAdvice;
import io.tallystick.fx.formats.swift.Party;
import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.currency.CurrencyPair;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A simulated counterparty on one value date. It nets its own sides, and never reads the desk.
 *
 * @param ours the trades with it, as the demonstration's own bank has made them
 */
record DemoCounterparty(String bank, LocalDate valueDate, List<Trade> ours) {
  private static final CurrencyPair PAIR = new CurrencyPair("EUR", "USD");
  private static final long THOUSAND_IN_CENTS = 100_000;

  /** Our bank buys euros in all trades but each third one, and those are smaller. */
  static DemoCounterparty dealing(String bank, int trades, DemoDay day, RandomGenerator random) {
    List<Trade> ours = new ArrayList<>();
    String date = day.valueDate().format(DateTimeFormatter.ofPattern("yyMMdd"));
    for (int number = 1; number <= trades; number++) {
      boolean sells = number % 3 == 0;
      long euros =
          THOUSAND_IN_CENTS * (sells ? random.nextInt(200, 500) : random.nextInt(500, 1_000));
      BigDecimal rate = BigDecimal.valueOf(random.nextInt(10_995, 11_006), 4);
      long dollars = rate.multiply(BigDecimal.valueOf(euros)).longValueExact();
      ours.add(
          new Trade(
              new TradeId(BilateralMarket.OWN, bank.charAt(0) + date + '.' + number),
              bank,
              sells ? Side.SELL : Side.BUY,
              new Terms(PAIR, euros, dollars, rate, day.tradeDate(), day.valueDate()),
              References.NONE));
    }
    return new DemoCounterparty(bank, day.valueDate(), ours);
  }

  /** Minor units that it owes for some trades; negative if it is owed them. */
  static long owes(List<Trade> trades, String currency) {
    return trades.stream()
        .mapToLong(
            one ->
                one.receivedCurrency().equals(currency) ? one.receivedAmount() : -one.paidAmount())
        .sum();
  }

  long owes(String currency) {
    return owes(ours, currency);
  }

  /** The MT300 of all trades. {@code DIFFERING} states a cent too much in its first one. */
  String confirmations() {
    return ours.stream()
        .map(
            one -> {
              boolean errs = bank.equals(BilateralMarket.DIFFERING) && one.equals(ours.get(0));
              return mt300(one, errs ? 1 : 0, Mt300Writer.Function.NEWT);
            })
        .collect(Collectors.joining("\r\n$\r\n"));
  }

  /** The amendment of its first confirmation to the right terms. */
  String correction() {
    return mt300(ours.get(0), 0, Mt300Writer.Function.AMND);
  }

  private String mt300(Trade trade, long error, Mt300Writer.Function function) {
    Terms terms = trade.terms();
    Terms stated =
        new Terms(
            PAIR,
            terms.baseAmount(),
            terms.quoteAmount() + error,
            terms.rate(),
            terms.tradeDate(),
            valueDate);
    String reference = trade.id().id();
    boolean isNew = function == Mt300Writer.Function.NEWT;
    return Mt300Writer.write(
        new Mt300Writer.Confirmation(
            function,
            isNew ? reference : reference + 'A',
            isNew ? "" : reference,
            DemoTrades.mirrored(trade, stated),
            BilateralMarket.CENTS_PLACES,
            BilateralMarket.CENTS_PLACES,
            party(bank),
            party(BilateralMarket.OWN),
            /* isNetted= */ !bank.equals(BilateralMarket.GROSS),
            /* isPossibleDuplicate= */ false));
  }

  /** The MT370 of its nets. */
  String advice(Instant now) {
    List<NetAdvice.Position> positions =
        BilateralMarket.CURRENCIES.stream()
            .map(
                currency ->
                    new NetAdvice.Position(
                        currency,
                        BigDecimal.valueOf(-owes(currency), BilateralMarket.CENTS_PLACES),
                        ours.size(),
                        party(owes(currency) > 0 ? BilateralMarket.OWN : bank)))
            .toList();
    return Mt370Writer.write(
        new NetAdvice(
            netReference(),
            "",
            NetAdvice.Function.NEW,
            BilateralMarket.bic(bank),
            BilateralMarket.bic(BilateralMarket.OWN),
            valueDate,
            positions),
        now,
        /* isPossibleDuplicate= */ false);
  }

  String netReference() {
    return "NET" + valueDate.format(DateTimeFormatter.BASIC_ISO_DATE);
  }

  private static Party party(String bank) {
    return new Party(BilateralMarket.bic(bank), "", "");
  }
}
