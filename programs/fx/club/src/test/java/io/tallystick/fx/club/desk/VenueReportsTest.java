package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.UserData;
import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.trades.book.Delivery;
import io.tallystick.fx.trades.book.Legs;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.VenueIds;
import io.tallystick.fx.trades.book.VenueReport;
import io.tallystick.fx.trades.book.VenueReport.Resent;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.event.trade.ExecutionClaimed;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.SharedTail;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * References and executions within venues. A message of A is written as its venue ({@code file} for
 * none), its {@linkplain Samples#message short form} and its tags; {@code legs=} gives the euros of
 * a cancellation, {@code dollars=} another price, {@code with=} another counterparty than B, and
 * {@code 17=e+fund} is an allocation.
 */
class VenueReportsTest extends DeskCase {
  private static final DeskRules RULES = Samples.rules("A: all 0", "B: all 0", "C: all 0");

  private enum Way {
    TOGETHER,
    ONE_BY_ONE,
    /** Each message goes to a desk that was opened before all others were sent. */
    STALE_DESKS,
    RESTARTS_FROM_SNAPSHOTS
  }

  private static TradeMessage message(String text) {
    List<String> words = List.of(text.strip().split(" "));
    String venue = words.get(0);
    TradeMessage stated =
        Samples.message(
            "A "
                + words.stream()
                    .skip(1)
                    .filter(word -> !word.contains("="))
                    .collect(Collectors.joining(" ")));
    TradeMessage plain =
        tag(words, "with")
            .map(bank -> with(bank, stated))
            .or(() -> tag(words, "dollars").map(amount -> priced(Long.parseLong(amount), stated)))
            .orElse(stated);
    TradeMessage withLegs =
        tag(words, "legs")
            .map(Long::parseLong)
            .map(euros -> plain.cancelling(new Legs("EUR", euros, "USD", euros * 11 / 10)))
            .orElse(plain);
    TradeMessage message =
        tag(words, "objection")
            .map(
                code ->
                    withLegs.objecting(TallystickException.of(ErrorKind.INVALID, code, "a field")))
            .orElse(withLegs);
    Resent retransmitted = words.contains("43=Y") ? Resent.RETRANSMITTED : Resent.NO;
    VenueReport report =
        new VenueReport(
            venue,
            venue,
            1,
            new VenueIds(
                tag(words, "17").orElse("").replace('+', ' '),
                tag(words, "1003").orElse(""),
                tag(words, "79").orElse("")),
            words.contains("97=Y") ? Resent.REPLAYED : retransmitted);
    return venue.equals("file")
        ? message
        : message.delivered(
            new Delivery(
                report,
                Set.of(venue),
                tag(words, "55").map(CurrencyPair::parse),
                words.contains("167=FXNDF")));
  }

  private static TradeMessage with(String counterparty, TradeMessage message) {
    Trade trade = message.trade();
    return TradeMessage.of(
        message.action(),
        message.reference(),
        message.replaces(),
        new Trade(trade.id(), counterparty, trade.side(), trade.terms(), trade.references()));
  }

  private static TradeMessage priced(long dollars, TradeMessage message) {
    Trade trade = message.trade();
    Terms old = trade.terms();
    BigDecimal rate = BigDecimal.valueOf(dollars).divide(BigDecimal.valueOf(old.baseAmount()));
    Terms terms =
        new Terms(old.pair(), old.baseAmount(), dollars, rate, old.tradeDate(), old.valueDate());
    return TradeMessage.of(
        new Trade(trade.id(), trade.counterparty(), trade.side(), terms, trade.references()));
  }

  private static Optional<String> tag(List<String> words, String name) {
    return words.stream()
        .filter(word -> word.startsWith(name + '='))
        .map(word -> word.substring(name.length() + 1))
        .findFirst();
  }

  private static List<TradeMessage> messages(String text) {
    return Stream.of(text.split(";")).map(VenueReportsTest::message).toList();
  }

  /** The reference of the last message's trade, or its refusal. */
  private static String send(ClubDesk desk, List<TradeMessage> messages) {
    Capture last = desk.apply(messages).get(messages.size() - 1);
    return last.isTaken() ? last.view().trade().reference() : last.refusal().orElseThrow().code();
  }

  private String send(String messages) {
    return send(desk, messages(messages));
  }

  @ParameterizedTest
  @CsvSource({
    "X new 2 100 17=e 97=Y; X new 1 100 17=e+fund",
    "X new 2 100 97=Y; X new 1 100 17=e",
    "X new 2 100 97=Y; X new 1 100",
    "Y new 2 100 97=Y; X new 1 100",
    "X new 2 100 17=e+fund 43=Y; X new 1 100"
  })
  void anOriginalThatItsReplayHasOvertakenIsRefused(String both) {
    desk = open(ledger, folder.resolve("desk"));
    assertThat(send(both)).isEqualTo("repeat_ambiguous");
    assertThat(send(both)).as("and when both come again").isEqualTo("repeat_ambiguous");
    assertThat(openTrades(desk)).isEqualTo("2");
  }

  @ParameterizedTest
  @CsvSource({
    "X new 1 300 17=e 1003=d; X new 2 100 17=e+a 1003=d 79=a, 1",
    "X new 1 100 17=e+a 1003=d 79=a; X new 2 300 17=e 1003=d, 1",
    "X new 1 300 1003=d; X new 2 100 1003=d 79=a, 1",
    "X new 1 300 17=e; X new 2 100 17=e+a, 1",
    "X new 1 300 17=e; Y new 2 100 17=e+a, 1 2",
    "X new 1 300 17=e; X cancel 2 1; X new 3 100 17=e+a; X new 4 200 17=e+b, 3 4",
    "X new 1 100 17=e 1003=d; X new 2 100 17=e 1003=d dollars=111, 1",
    "X new 1 100 17=e 1003=d; X new 2 100 17=f 1003=d dollars=111, 1 2"
  })
  void aDealIsNotCapturedBesideItsBlockOrCorrection(String reports, String open) {
    desk = open(ledger, folder.resolve("desk"));
    send(reports);
    assertThat(openTrades(desk)).isEqualTo(open);

    Ledger shared = InMemoryLedger.unsigned(Code::isOurs);
    List<ClubDesk> stale =
        messages(reports).stream().map(any -> open(shared, folder.resolve("none"))).toList();
    for (int at = 0; at < stale.size(); at++) {
      send(stale.get(at), messages(reports).subList(at, at + 1));
    }
    assertThat(openTrades(open(shared, folder.resolve("none"))))
        .as("on a desk each")
        .isEqualTo(open);
  }

  @Test
  void theAllocationsOfASettledBlockAreRefusedAlsoAfterARestart() {
    desk = open(ledger, folder.resolve("desk"));
    send("X new 1 300 17=e");
    desk.apply(List.of(Samples.message("B new 1 300")));
    now = Samples.SETTLE;
    desk.payIn(new Payment("A", "USD", 330, "in", false, "test"));
    desk.payIn(new Payment("B", "EUR", 300, "in", false, "test"));
    desk.openDay(Samples.VALUE_DATE);
    assertThat(desk.settle().settled()).hasSize(1);
    desk.save();
    desk = open(ledger, folder.resolve("desk"));
    assertThat(send("X new 2 100 17=e+a")).isEqualTo("repeat_ambiguous");
  }

  private ClubDesk open(Ledger on, Path snapshot) {
    return Clubs.open(
        on, RULES, new HistorySource(snapshot, SharedTail.none(), Clubs::books, 0), () -> now);
  }

  private static String openTrades(ClubDesk desk) {
    return desk.book()
        .trades()
        .filter(view -> !view.state().isEnd())
        .map(view -> view.trade().reference())
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # replays of an execution                                         | last result | open trades
      X new 1 100 17=e; X new 2 100 17=e 97=Y                           | 1                 | 1
      X new 1 100 17=e; X new 2 100 17=e 43=Y                           | 1                 | 1
      X new 1 100 U 17=e; X new 2 100 U 17=e 97=Y                       | 1                 | 1
      X new 1 100 17=e; X new 2 100 17=e                                | repeat_ambiguous  | 1
      X new 2 100 17=e 97=Y; X new 1 100 17=e                           | repeat_ambiguous  | 2
      X new 1 100 17=e; X new 2 100 17=e+fund 43=Y                      | repeat_ambiguous  | 1
      X new 1 100 17=e+a 43=Y; X new 2 100 17=e+b                       | 2                 | 1 2
      X new 1 100 43=Y; X new 2 100                                     | 2                 | 1 2
      X new 1 100; Y cancel 2 1 167=FXNDF legs=100                      | reference_ambiguous | 1
      X new 1 100 17=e; X new 2 100 17=f 97=Y                           | 2                 | 1 2
      X new 1 100 17=e; X new 2 200 17=e                                | 2                 | 1 2
      X new 1 100 17=e; X new 2 100 17=e 97=Y; X cancel 3 2 17=e        | 1                 | ''
      X new 1 100 17=e; X cancel 2 1; X new 3 100 17=e 97=Y             | 1                 | ''
      X new 1 100 17=e; X amend 2 1 200 17=e; X new 3 200 17=e 97=Y     | 2                 | 2
      X new 1 100 17=e; X amend 2 1 200 17=f; X new 3 200 17=e 97=Y     | repeat_ambiguous  | 2
      X new 1 100; X amend 2 1 200; X amend 3 1 300; X amend 4 1 200 97=Y | repeat_ambiguous | 3
      X new 1 100 17=e; X amend 2 1 200; X amend 3 1 100 97=Y           | repeat_ambiguous  | 2
      X new 1 100; X amend 2 1 200; X amend 3 1 300; X amend 4 1 200    | 4                 | 4
      X new 1 100 17=e; X new 2 100 97=Y                                | repeat_ambiguous  | 1
      X new 1 100 17=e; X new 2 100 17=e+fund 97=Y                      | repeat_ambiguous  | 1
      X new 1 100 17=e+fund; X new 2 100 17=e 97=Y                      | repeat_ambiguous  | 1
      X new 1 100 17=e+fund; X new 2 100 17=e+other 97=Y                | 2                 | 1 2
      # the venue's TradeID
      X new 1 100 1003=d; X new 2 100 1003=d                            | 1                 | 1
      X new 1 100 17=e 1003=d; X new 2 100 1003=d                       | 1                 | 1
      X new 2 100 1003=d 97=Y; X new 1 100 17=e 1003=d                  | 2                 | 2
      X new 1 100 1003=d; X new 2 100 1003=d; X cancel 3 2              | 1                 | ''
      X new 1 100 1003=d; X new 2 200 1003=d                            | 2                 | 1 2
      X new 1 100 1003=d; X new 2 100 1003=c 97=Y                       | 2                 | 1 2
      X new 1 100 1003=d; X new 1 100 1003=c                            | trade_id_conflict | 1
      X new 1 100 1003=d 79=a; X new 2 100 1003=d 79=b                  | 2                 | 1 2
      X new 1 100 1003=d 79=a; X new 2 100 1003=d 79=b; X new 3 100 1003=d 79=b | 2         | 1 2
      X new 1 100 1003=d 79=a; X new 2 100 1003=d                       | repeat_ambiguous  | 1
      X new 1 100 17=e 1003=d; X new 2 100 17=f 1003=d                  | repeat_ambiguous  | 1
      X new 1 100 17=e 1003=d; X new 2 100 17=e 1003=c 97=Y             | repeat_ambiguous  | 1
      X new 1 100 U 1003=d; X new 2 100 V 1003=d                        | repeat_ambiguous  | 1
      X new 1 100 1003=d; X cancel 2 1; X new 3 100 1003=d              | repeat_ambiguous  | ''
      X new 1 100 1003=d; X cancel 2 1; X new 3 100 1003=d 97=Y         | 1                 | ''
      X new 1 100 1003=d; X amend 2 1 200 1003=d; X new 3 200 1003=d    | 2                 | 2
      X new 1 100 1003=d; X amend 2 1 200 1003=d; X new 3 100 1003=d    | 1                 | 2
      X new 1 100 1003=d; Y new 2 100 1003=d                            | 2                 | 1 2
      X new 1 100 1003=d; Y new 2 100 1003=d 97=Y                       | 1                 | 1
      X new 1 100 17=d; X new 2 100 17=f 1003=d                         | 2                 | 1 2
      X new 1 100; X new 2 100 1003=d                                   | repeat_ambiguous  | 1
      X new 1 100; X new 2 100 17=e 1003=d                              | 2                 | 1 2
      X new 1 100 1003=c; X new 2 100 1003=d                            | 2                 | 1 2
      # an objection refuses all but repeats
      X new 1 100 objection=no                                          | no                | ''
      file new 1 100 objection=no                                       | no                | ''
      X new 1 100; X new 1 100 1003=d objection=no                      | 1                 | 1
      file new 1 100; file new 1 100 objection=no                       | 1                 | 1
      X new 1 100; X new 1 200 objection=no                             | no                | 1
      X new 1 100 17=e; X new 2 100 17=e 97=Y objection=no              | 1                 | 1
      X new 1 100; X amend 2 1 200 objection=no                         | no                | 1
      X new 1 100; X amend 2 1 200; X amend 2 1 200 objection=no        | 2                 | 2
      file new 1 100; file amend 2 1 200; file amend 2 1 200 objection=no | 2               | 2
      file amend 2 1 200 objection=no                                   | no                | ''
      # trades without an ExecID
      file new 1 100; X new 2 100 17=e 97=Y                             | repeat_ambiguous  | 1
      file new 1 100; X new 2 100 17=e 43=Y                             | repeat_ambiguous  | 1
      file new 1 100; X new 2 100 17=e                                  | 2                 | 1 2
      file new 1 100 U; X new 2 100 V 97=Y                              | 2                 | 1 2
      X new 1 100; X new 2 100 97=Y                                     | repeat_ambiguous  | 1
      X new 1 100; X new 2 100 43=Y                                     | 2                 | 1 2
      # one reference in several venues
      X new 1 100; X new 1 100                                          | 1                 | 1
      X new 1 100; X new 1 200                                          | trade_id_conflict | 1
      X new 1 100 17=e; X new 1 100 17=f                                | trade_id_conflict | 1
      X new 1 100; Y new 1 100                                          | 1~2               | 1 1~2
      X new 1 100 17=e; Y new 1 100 17=e                                | 1~2               | 1 1~2
      X new 1 100; Y new 1 200; Z new 1 300; Y new 1 200                | 1~2               | 1 1~2 1~3
      X new 1 100; Y new 1 100 97=Y                                     | 1                 | 1
      Y new 1 100 43=Y; X new 1 100                                     | 1                 | 1
      X new 1 100 17=e; Y new 2 100 17=e 97=Y                           | 1                 | 1
      X new 1 100 17=e; Y new 1 100 17=f 97=Y                           | 1~2               | 1 1~2
      file new 1 100; X new 1 100 17=e                                  | 1                 | 1
      file new 1 100; X new 1 200                                       | 1~2               | 1 1~2
      X new 1 100; file new 1 100                                       | 1                 | 1
      # what a change names
      X new 1 100; Y new 1 200; Y cancel 2 1                            | 1~2               | 1
      X new 1 100; Y new 1 200; X cancel 2 1; Y cancel 2 1 43=Y         | 1~2               | ''
      X new 1 100; Y new 1 200; X amend 2 1 300; Y amend 2 1 300        | 2~2               | 2 2~2
      X new 1 100; X cancel 2 1 legs=200                                | 1                 | ''
      X new 1 100; Y cancel 2 1                                         | 1                 | ''
      X new 1 100; Y cancel 2 1 legs=200                                | cancellation_differs | 1
      X new 1 100; Y cancel 2 1; Y new 1 200; Y cancel 2 1              | 1                 | 1~2
      X new 1 100 17=e; Y cancel 2 1 17=e                               | 1                 | ''
      X new 1 100 17=e; Y cancel 2 1 17=f                               | reference_ambiguous | 1
      X new 1 100 17=e; Y cancel 2 1 17=f legs=100                      | 1                 | ''
      X new 1 100 17=e; Y cancel 2 1~1 17=f                             | 1                 | ''
      X new 1 100 17=e; Y amend 2 1 200 17=f                            | reference_ambiguous | 1
      X new 1 100; Y amend 2 1 200 with=C                               | reference_ambiguous | 1
      X new 1 100; Y amend 2 1 200 with=B                               | 2                 | 2
      X new 1 100; Y amend 2 1~1 200 with=C                             | 2                 | 2
      X new 1 100; X amend 2 1 200 with=C                               | 2                 | 2
      X new 1 100; Y cancel 2 1 55=USD/KRW                              | reference_ambiguous | 1
      X new 1 100; Y cancel 2 1 55=USD/EUR                              | 1                 | ''
      X new 1 100; file amend 2 1 200                                   | 2                 | 2
      file new 1 100; Y new 1 200; X cancel 2 1                         | 1                 | 1~2
      X new 1 100; Y new 1 200; Z cancel 2 1                            | reference_ambiguous | 1 1~2
      X new 1 100; Y new 1 200; file cancel 2 1                         | reference_ambiguous | 1 1~2
      X new 1 100; Y new 1 200; file cancel 2 1 legs=200                | 1~2               | 1
      X new 1 100; Y new 1 200; file cancel 2 1~1                       | 1                 | 1~2
      X new 1 100; Y new 1 200; file cancel 2 1~2                       | 1~2               | 1
      file new 1 100; file cancel 2 1 legs=200                          | cancellation_differs | 1
      file new 1 100; file amend 2 1 200; file cancel 3 1 legs=100      | 2                 | ''
      file new 1 100; file amend 2 1 200; file cancel 3 1 legs=200      | 2                 | ''
      """)
  void whatReportsDo(String text, String last, String open) {
    List<TradeMessage> messages = messages(text);
    for (Way way : Way.values()) {
      InMemoryLedger own = InMemoryLedger.unsigned(Code::isOurs);
      Path snapshot = folder.resolve(way.name());
      List<ClubDesk> stale = messages.stream().map(any -> open(own, snapshot)).toList();
      String result = way == Way.TOGETHER ? send(stale.get(0), messages) : "";
      for (int at = 0; way != Way.TOGETHER && at < messages.size(); at++) {
        ClubDesk next =
            way == Way.RESTARTS_FROM_SNAPSHOTS
                ? open(own, snapshot)
                : stale.get(way == Way.STALE_DESKS ? at : 0);
        result = send(next, List.of(messages.get(at)));
        if (way == Way.RESTARTS_FROM_SNAPSHOTS) {
          next.save();
        }
      }
      assertThat(result).as(way.name()).isEqualTo(last);
      ClubDesk later = open(own, snapshot);
      assertThat(openTrades(later)).as(way.name()).isEqualTo(open);

      int transfers = own.size();
      later.apply(messages);
      assertThat(own.size()).as("transfers after all are sent again").isEqualTo(transfers);
    }
  }

  @Test
  void aSessionKeepsItsTradesWhenItsVenueIsNamed() {
    desk = open(ledger, folder.resolve("desk"));
    send("X new 1 100");
    Delivery named =
        new Delivery(
            new VenueReport("EBS", "Y", 1, VenueIds.NONE, Resent.NO),
            Set.of("EBS", "X", "Y"),
            Optional.empty(),
            false);
    assertThat(send(desk, List.of(message("Y new 1 100").delivered(named)))).isEqualTo("1");
  }

  @Test
  void copiesAreRecognisedAfterTheirValueDateHasLeftMemory() {
    desk = open(ledger, folder.resolve("desk"));
    send("X new 1 100 17=e; Y new 1 200 17=e; file new 5 500");
    settleDay();
    desk.closeDay(Samples.VALUE_DATE);
    assertThat(desk.book().size()).isZero();

    assertThat(send("Y new 1 200 17=e")).isEqualTo("1~2");
    assertThat(send("X new 2 100 17=e 97=Y")).isEqualTo("1");
    assertThat(send("X new 3 100 17=e")).isEqualTo("repeat_ambiguous");
    assertThat(send("X new 5 500")).isEqualTo("5");
    assertThat(send("X new 1 100 17=e objection=no")).isEqualTo("1");
    assertThat(send("file new 5 500 objection=no")).isEqualTo("5");
    assertThat(send("X new 6 500 97=Y")).isEqualTo("after_cut_off");
    assertThat(send(desk, List.of(later("X new 1 300")))).isEqualTo("trade_id_conflict");
    assertThat(send(desk, List.of(later("Z new 1 300")))).isEqualTo("1~3");
    assertThat(send("Z cancel 2 1")).isEqualTo("1~3");
    assertThat(desk.captured()).isEqualTo(4);
  }

  private static TradeMessage later(String text) {
    TradeMessage message = message(text);
    return TradeMessage.of(Samples.later(message.trade(), 1))
        .delivered(message.delivery().orElseThrow());
  }

  @Test
  void newReportsNeedNoLookUpsThoughDaysHaveLeftMemory() {
    List<Id> lookUps = new ArrayList<>();
    desk =
        open(
            new ForwardingLedger(ledger) {
              @Override
              public Optional<Settled> find(Id id) {
                lookUps.add(id);
                return super.find(id);
              }
            },
            folder.resolve("desk"));
    send("X new old 100 17=e");
    settleDay();
    desk.closeDay(Samples.VALUE_DATE);
    lookUps.clear();
    desk.apply(
        IntStream.range(0, 20)
            .mapToObj(n -> later("X new %d 100 U%d 17=e%d".formatted(n, n, n)))
            .toList());
    assertThat(desk.book().size()).isEqualTo(20);
    assertThat(lookUps).isEmpty();
  }

  @Test
  void usedUpIdsOfAnExecutionAndOfAReferenceArePassedOver() {
    desk = open(ledger, folder.resolve("desk"));
    // Part of stored ids, so it is spelt out.
    String digest =
        KeyedIds.hex(new Ids().digest("A\nB\nBUY\nEUR\nUSD\n100\n110\n2026-11-10\n2026-11-12\ne"));
    for (Id id : List.of(ExecutionClaimed.id(digest, 0), new Ids().trade(id("A/2")))) {
      ledger.submit(List.of(Posting.of(id, Code.TURN, Ops.none("no-account", Accounts.TURNED))));
    }
    ClubDesk stale = open(ledger, folder.resolve("none"));
    assertThat(send("X new 1 100 17=e; X new 2 100 17=e 97=Y")).isEqualTo("1");
    assertThat(ledger.find(new Ids().of("execution/" + digest + "/0/1"))).isPresent();
    assertThat(send(stale, messages("X new 3 100 17=e"))).isEqualTo("repeat_ambiguous");
  }

  /** Ids and notes as the release without venues wrote them for FIX reports. */
  @Test
  void reportsThatAnEarlierReleaseTookBookNothing() {
    desk = open(ledger, folder.resolve("desk"));
    String trade =
        """
        {"trade_id":"%s","party":"A","counterparty":"B","side":"buy","base":"EUR","quote":"USD",\
        "base_amount":"%d","quote_amount":"%d","rate":"1.1","trade_date":"2026-11-10","value_date":"2026-11-12"}\
        """;
    book("trade/A/1", Code.TRADE, trade.formatted("1", 100, 110));
    book("trade/A/2", Code.REFERENCE, "amend A/2 A/1");
    int transfers = ledger.size();
    for (String report :
        List.of(
            "X new 1 100 17=e",
            "Y new 1 100 U 17=e 97=Y",
            "X amend 2 1 100",
            "Y amend 2 1 100 43=Y")) {
      assertThat(send(report)).as(report).isEqualTo("1");
    }
    assertThat(send("X new 3 100 17=e 97=Y")).isEqualTo("repeat_ambiguous");
    assertThat(ledger.size()).isEqualTo(transfers);
    assertThat(send("X cancel 4 2")).isEqualTo("1");
    assertThat(openTrades(desk)).isEmpty();
  }

  private void book(String key, int code, String note) {
    Ids ids = new Ids();
    ledger.submit(
        List.of(
            Posting.of(ids.of(key), code, Accounts.none())
                .with(new UserData(ids.digest(note), 0, 0))
                .with(note)));
  }

  /** Other releases have to find these ids again. */
  @Test
  void storedIdsAndNotes() {
    desk = open(ledger, folder.resolve("desk"));
    send("X new 1 100; Y new 1 200 17=e 43=Y; Y new 2 200 17=e 97=Y");
    Ids ids = new Ids();
    TradeId second = TradeId.ofLabel("A/1~2");
    assertThat(ledger.find(ids.trade(second)).orElseThrow().note())
        .endsWith(
            "\"reference\":\"1~2\",\"venue\":\"Y\",\"number\":\"2\",\"exec_id\":\"e\",\"resent\":\"yes\"}");
    assertThat(ledger.find(ids.of("trade/A/2")).orElseThrow().note())
        .isEqualTo("duplicate A/2 " + second + " via=Y,Y,1");
    send("X new 3 300 1003=d 79=a 97=Y");
    assertThat(ledger.find(ids.of("trade/A/3")).orElseThrow().note())
        .endsWith("\"venue\":\"X\",\"deal_id\":\"d\",\"allocation\":\"a\",\"resent\":\"replay\"}");
    assertThat(ledger.find(ids.of("execution/7cc083d6973a4003a963be0f8b837292/0"))).isPresent();
  }
}
