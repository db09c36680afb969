package io.tallystick.fx.trades.event.trade;

import io.tallystick.client.UserData;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Two people let late trades settle. The note lists each trade with its value date and what each
 * side pays: {@code 2026-11-12 A/1 USD 110.00 B/9 EUR 100.00}.
 */
public record TradesAdmitted(List<Admitted> trades) implements Event {
  /** Keeps a request within the node's limits on the rows and notes of a waiting chain. */
  public static final int TRADES_OF_REQUEST_MAX = 250;

  /** A trade takes at most 160 bytes. */
  private static final int TRADES_OF_NOTE_MAX = 5;

  private static final String SEPARATOR = "; ";
  private static final Ids IDS = new Ids();

  /**
   * @param amount with the decimal places of its currency
   */
  public record Paid(TradeId side, String currency, BigDecimal amount) {
    static Paid by(Trade side, Scales scales) {
      String currency = side.paidCurrency();
      return new Paid(
          side.id(), currency, BigDecimal.valueOf(side.paidAmount(), scales.of(currency)));
    }

    private static Paid parse(String[] words, int from) {
      return new Paid(TradeId.parse(words[from]), words[from + 1], new BigDecimal(words[from + 2]));
    }

    private boolean isBy(Trade trade) {
      return side.equals(trade.id())
          && currency.equals(trade.paidCurrency())
          && amount.unscaledValue().longValue() == trade.paidAmount();
    }

    private String stored() {
      return side + " " + currency + ' ' + amount.toPlainString();
    }

    private String text() {
      return side + " pays " + currency + ' ' + Money.format(amount);
    }
  }

  /** A matched trade as the approver sees it. */
  public record Admitted(LocalDate valueDate, Paid first, Paid second) {
    public static Admitted of(MatchedTrade trade, Scales scales) {
      return new Admitted(
          trade.valueDate(), Paid.by(trade.first(), scales), Paid.by(trade.second(), scales));
    }

    private static Admitted parse(String stored) {
      String[] words = stored.split(" ");
      return new Admitted(LocalDate.parse(words[0]), Paid.parse(words, 1), Paid.parse(words, 4));
    }

    /** Ids are not enough: a further recovery frees them for trades with other terms. */
    public boolean is(MatchedTrade trade) {
      return valueDate.equals(trade.valueDate())
          && first.isBy(trade.first())
          && second.isBy(trade.second());
    }

    private String stored() {
      return valueDate + " " + first.stored() + ' ' + second.stored();
    }

    public String text() {
      return first.text() + " and " + second.text() + " on " + valueDate;
    }
  }

  /**
   * The trades that a row admits. Approvers sign the digest in {@code user_data_128} but no note,
   * so a note with another digest admits none.
   */
  public static List<Admitted> signedIn(TransferRow row) {
    boolean isSigned =
        row.code() == Code.ADMISSION && row.data().data128().equals(IDS.digest(row.note()));
    return isSigned ? of(row).trades : List.of();
  }

  public static TradesAdmitted of(TransferRow row) {
    return new TradesAdmitted(Stream.of(row.note().split(SEPARATOR)).map(Admitted::parse).toList());
  }

  /**
   * The chain that waits for approval. Its ids follow from the trades.
   *
   * @param attempt from 0; a refusal burns ids
   */
  public static List<Posting> request(List<Admitted> trades, int attempt) {
    String key =
        "admission/" + KeyedIds.hex(IDS.digest(new TradesAdmitted(trades).note())) + '/' + attempt;
    List<Posting> rows = new ArrayList<>();
    for (int from = 0; from < trades.size(); from += TRADES_OF_NOTE_MAX) {
      TradesAdmitted part =
          new TradesAdmitted(
              trades.subList(from, Math.min(trades.size(), from + TRADES_OF_NOTE_MAX)));
      rows.add(
          Posting.of(IDS.of(key + '/' + from), part.code(), Accounts.none())
              .with(new UserData(IDS.digest(part.note()), 0, 0))
              .with(part.note()));
    }
    rows.add(Posting.of(IDS.of("control/" + key), Code.ADMISSION, Ops.approval(Accounts.TURNED)));
    return Evidence.ofLines(List.of(Evidence.summary(title(trades)))).on(Ops.chain(rows));
  }

  private static String title(List<Admitted> trades) {
    Map<String, BigDecimal> totals = new TreeMap<>();
    trades.stream()
        .flatMap(trade -> Stream.of(trade.first(), trade.second()))
        .forEach(paid -> totals.merge(paid.currency(), paid.amount(), BigDecimal::add));
    return "Admit %s after the cut-off, total %s."
        .formatted(
            trades.size() == 1 ? "1 trade" : trades.size() + " trades",
            totals.entrySet().stream()
                .map(total -> total.getKey() + ' ' + Money.format(total.getValue()))
                .collect(Collectors.joining(" and ")));
  }

  @Override
  public int code() {
    return Code.ADMISSION;
  }

  @Override
  public String note() {
    return trades.stream().map(Admitted::stored).collect(Collectors.joining(SEPARATOR));
  }

  @Override
  public String text() {
    return "Lets trades settle that arrived after their cut-off, following a recovery: "
        + trades.stream().map(Admitted::text).collect(Collectors.joining("; "))
        + '.';
  }
}
