package io.tallystick.fx.club.desk;

import io.tallystick.base.Checks;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.event.Turn;
import io.tallystick.fx.trades.event.trade.TradeRows;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.remote.RemoteLedger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Adds years of trades and card clearing to a ledger on which {@code fx demo} ran: the desk's own
 * records of trades that settled on closed value dates, without their legs, and transfers with card
 * clearing's code. A desk reads the trades of each day as if it had captured them.
 */
final class LongHistory {
  private static final int OF_DAY = 10_000;
  private static final int BODIES_IN_FLIGHT = 4;
  private static final LocalDate FIRST_DAY = LocalDate.of(2020, 1, 1);

  private final Ledger ledger;
  private final Ids ids = new Ids();
  private final TradeRows rows = new TradeRows();
  private final ClubDesk desk;
  private final Deque<CompletableFuture<List<RowResult>>> inFlight = new ArrayDeque<>();
  private long turn;

  private LongHistory(Ledger ledger, Path folder) {
    this.ledger = ledger;
    this.desk =
        Clubs.open(
            ledger,
            Samples.rules("ALPHA: all 0", "BRAVO: all 0"),
            folder.resolve("desk.snapshot"),
            InstantSource.system());
  }

  /**
   * @param arguments URL of the node, number of trades, number of card transfers
   */
  public static void main(String[] arguments) throws Exception {
    try (LedgerClient client =
        LedgerClient.connect(ClientOptions.of(arguments[0]).inFlight(BODIES_IN_FLIGHT))) {
      LongHistory history =
          new LongHistory(
              new RemoteLedger(client, Code::isOurs), Files.createTempDirectory("long-history"));
      history.trades(Integer.parseInt(arguments[1]));
      history.cards(Integer.parseInt(arguments[2]));
    }
  }

  private void trades(int count) {
    turn = ledger.latest(Query.of(Code.TURN)).map(last -> last.data().data64()).orElse(0L);
    for (int from = 0; from < count; from += OF_DAY) {
      day(FIRST_DAY.plusDays(from / OF_DAY), from);
      desk.catchUp();
      System.out.println(from + OF_DAY + " trades");
    }
  }

  private void day(LocalDate valueDate, int from) {
    List<List<Posting>> captures = new ArrayList<>();
    List<List<Posting>> matches = new ArrayList<>();
    List<List<Posting>> ends = new ArrayList<>();
    for (int number = from; number < from + OF_DAY; number++) {
      Trade one = trade(number, valueDate);
      Trade other = Samples.mirrored(one);
      captures.add(rows.captured(one, 0, List.of()));
      captures.add(rows.captured(other, 0, List.of()));
      matches.add(rows.matched(one.id(), other.id()));
      ends.add(List.of(rows.ended(one.id(), other.id(), TradeState.SETTLED)));
      ends.add(List.of(rows.ended(other.id(), one.id(), TradeState.SETTLED)));
    }
    submit(captures);
    submit(matches);
    submit(List.of(List.of(turn(Turn.Kind.OPEN, valueDate))));
    submit(ends);
    submit(List.of(List.of(turn(Turn.Kind.CLOSE, valueDate))));
  }

  private static Trade trade(int number, LocalDate valueDate) {
    long amount = 100_000L + number;
    Trade trade =
        Samples.trade(
            "ALPHA/h%d buys EUR %d from BRAVO for USD %d".formatted(number, amount, amount));
    Terms terms = trade.terms();
    return new Trade(
        trade.id(),
        trade.counterparty(),
        trade.side(),
        new Terms(
            terms.pair(),
            terms.baseAmount(),
            terms.quoteAmount(),
            terms.rate(),
            valueDate.minusDays(2),
            valueDate),
        trade.references());
  }

  private Posting turn(Turn.Kind kind, LocalDate valueDate) {
    turn++;
    return new Turn(kind, valueDate.toString()).posting(turn, 0, List.of());
  }

  private void cards(int count) {
    ledger.open(
        List.of(
            new AccountDraft("pos:H1:EUR", "EUR", 600, Set.of()),
            new AccountDraft("pos:H2:EUR", "EUR", 600, Set.of())));
    Movement sale = new Movement("pos:H1:EUR", "pos:H2:EUR", 1, "EUR");
    for (int from = 0; from < count; from += Ledger.ROWS_MAX) {
      List<Posting> body = new ArrayList<>();
      for (int number = from; number < Math.min(count, from + Ledger.ROWS_MAX); number++) {
        body.add(Posting.of(ids.of("history/card/" + number), Codes.CARD_PRINCIPAL, sale));
      }
      send(body);
    }
    await(0);
    System.out.println(count + " card transfers");
  }

  /** Submits chains and waits until all have settled. */
  private void submit(List<List<Posting>> chains) {
    Body.of(chains).forEach(body -> send(body.rows()));
    await(0);
  }

  private void send(List<Posting> body) {
    await(BODIES_IN_FLIGHT - 1);
    inFlight.add(ledger.submit(body));
  }

  private void await(int left) {
    while (inFlight.size() > left) {
      Checks.that(
          inFlight.remove().join().stream().anyMatch(RowResult::isSettled), "bodies settle");
    }
  }
}
