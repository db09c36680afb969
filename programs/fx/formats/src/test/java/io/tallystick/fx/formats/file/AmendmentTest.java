package io.tallystick.fx.formats.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.DeskCase;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.club.report.BankReports;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.SharedTail;
import io.tallystick.tables.ReadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Amendments and cancellations by banks. {@link Samples#message} explains their short form. */
class AmendmentTest extends DeskCase {
  private static final String[] LIMITS = {"A: all 0", "B: all 0", "C: all 0"};
  private static final String PAIR = "A new 1 1000; B new 1 1000";
  private static final String HEADER =
      "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date,action,replaces\n";

  @BeforeEach
  void openDesk() {
    open(LIMITS);
  }

  /** Returns the last message's state or refusal. */
  private String send(String messages) {
    List<Capture> captures =
        desk.apply(
            Stream.of(messages.replace("PAIR", PAIR).split(";")).map(Samples::message).toList());
    return outcome(captures.get(captures.size() - 1));
  }

  private static String outcome(Capture capture) {
    return capture.isTaken()
        ? capture.view().state().name()
        : capture.refusal().orElseThrow().code();
  }

  /** Open trades, with {@code =} before a match and {@code ?} if a change is pending. */
  private String openTrades() {
    return desk.book()
        .trades()
        .filter(view -> !view.state().isEnd())
        .map(
            view ->
                view.id()
                    + view.match().map(match -> "=" + match).orElse("")
                    + (view.change().isPending() ? "?" : ""))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      A new 1 1000; A cancel c 1                                | CANCELLED         | ''
      A new 1 1000; B new 9 2000; A amend 2 1 2000              | MATCHED           | B/9=A/2 A/2=B/9
      A new 1 1000; A amend 2 1 1000; A cancel c 2              | CANCELLED         | ''
      A new 1 1000; A amend 2 1 2000; A amend 3 1 3000          | ALLEGED           | A/3
      PAIR; A cancel c 1                                        | MATCHED           | A/1=B/1? B/1=A/1
      PAIR; A cancel c 1; A cancel d 1                          | MATCHED           | A/1=B/1? B/1=A/1
      PAIR; A cancel c 1; B cancel c 1                          | CANCELLED         | ''
      PAIR; A amend 2 1 2000; B new 9 2000                      | ALLEGED           | A/1=B/1? B/1=A/1 A/2? B/9
      PAIR; B new 9 2000; A amend 2 1 2000; B amend 2 1 2000    | MATCHED           | B/9 A/2=B/2 B/2=A/2
      PAIR; A amend 2 1 2000; B amend 2 1 3000                  | ALLEGED           | A/2 B/2
      PAIR; B new 9 2000; A amend 2 1 2000; B cancel c 1        | MATCHED           | A/1=B/1? B/1=A/1? B/9 A/2?
      PAIR; B cancel c 1; A amend 2 1 2000                      | ALLEGED           | A/1=B/1? B/1=A/1? A/2?
      PAIR; A amend 2 1 2000; B cancel c 1; A cancel c 1        | CANCELLED         | ''
      PAIR; A amend 2 1 2000; B cancel c 1; B amend 2 1 2000    | MATCHED           | A/2=B/2 B/2=A/2
      PAIR; A amend 2 1 2000 U; B amend 2 1 2000 V              | ALLEGED           | A/2 B/2
      PAIR; A amend 2 1 2000; A amend 3 2 3000                  | ALLEGED           | A/1=B/1? B/1=A/1 A/3?
      PAIR; A amend 2 1 2000; A amend 3 2 2000                  | ALLEGED           | A/1=B/1? B/1=A/1 A/2?
      PAIR; A amend 2 1 2000; A cancel c 2                      | MATCHED           | A/1=B/1? B/1=A/1
      PAIR; A cancel c 1; A amend 2 c 1000; B cancel c 1        | MATCHED           | A/1=B/1 B/1=A/1?
      PAIR; A cancel c 1; A amend 2 1 1000; A cancel c 1        | MATCHED           | A/1=B/1 B/1=A/1
      PAIR; A amend 2 1 2000; A amend 2 1 3000                  | trade_id_conflict | A/1=B/1? B/1=A/1 A/2?
      PAIR; A cancel c 1; A new c 3000                          | trade_id_conflict | A/1=B/1? B/1=A/1
      A new 1 1000; B cancel c 1                                | trade_not_found   | A/1
      A new 1 1000; A cancel c 1; A amend 2 1 2000              | trade_ended       | ''
      A new 1 1000 U; A amend 2 1 2000; A new 3 3000 U          | uti_used          | A/2
      A new 1 1000 U; A amend 2 1 2000 V                        | uti_differs       | A/1
      A new 1 1000 U; A new 2 2000; A amend 3 2 3000 U          | uti_used          | A/1 A/2
      A new 1 1000 U; A amend 2 1 2000; A cancel c 1; A new 3 3000 U | ALLEGED      | A/3
      PAIR; A amend 2 1 2000 U; A amend 3 1 3000 U              | ALLEGED           | A/1=B/1? B/1=A/1 A/3?
      A new 1 1000; A duplicate 1 1 1000                        | ALLEGED           | A/1
      A new 1 1000; A duplicate 2 1 1000; A cancel c 2          | CANCELLED         | ''
      A new 1 1000; A duplicate 2 2 1000                        | trade_not_found   | A/1
      A new 1 1000; A duplicate 1 1 2000                        | duplicate_differs | A/1
      """)
  void whatMessagesDo(String messages, String last, String open) {
    assertThat(send(messages)).isEqualTo(last);
    assertThat(openTrades()).isEqualTo(open);

    int transfers = ledger.size();
    send(messages);
    assertThat(ledger.size()).as("transfers after a repeat").isEqualTo(transfers);

    List<TradeView> before = desk.book().trades().toList();
    assertThat(
            Clubs.open(ledger, Samples.rules(LIMITS), folder.resolve("none"), () -> now)
                .book()
                .trades())
        .as("replayed")
        .containsExactlyElementsOf(before);
    desk.save();
    open(LIMITS);
    assertThat(desk.book().trades()).as("from the snapshot").containsExactlyElementsOf(before);
    assertThat(send(messages)).isEqualTo(last);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SETTLED", "FAILED", "CANCELLED"})
  void aReplacementIsCancelledIfTheOldPairEndsOtherwise(TradeState end) {
    send("PAIR; A amend 2 1 2000");
    now = Instant.parse("2026-11-12T04:00:00Z");
    desk.openDay(Samples.VALUE_DATE);
    switch (end) {
      case SETTLED -> {
        payIn("A", "USD", 1100);
        payIn("B", "EUR", 1000);
        desk.settle();
      }
      case FAILED -> desk.closeDay(Samples.VALUE_DATE);
      default -> desk.cancel(id("B/1"));
    }
    assertThat(desk.book().trades())
        .extracting(TradeView::state)
        .containsExactly(end, end, TradeState.CANCELLED);
    assertThat(send("B amend 2 1 2000")).isEqualTo("trade_ended");
  }

  @Test
  void aHeldReplacementCannotBeMatchedManuallyAndExpiresWithItsRequest() {
    send("PAIR; A amend 2 1 2000; B new 9 2000");
    assertThatThrownBy(() -> desk.match(id("A/2"), id("B/9")))
        .hasMessageContaining("no longer waiting");

    settleDay();
    assertThat(openTrades()).isEqualTo("A/1=B/1 B/1=A/1");
    assertThat(send("B amend 2 1 2000")).isEqualTo("after_cut_off");
    assertThat(send("B cancel c 1; A cancel c 2")).isEqualTo("CANCELLED");
  }

  @Test
  void aReferenceOutlivesTheMemoryOfItsValueDate() {
    desk =
        Clubs.open(
            ledger,
            Samples.rules(LIMITS),
            new HistorySource(folder.resolve("desk"), SharedTail.none(), Clubs::books, 0),
            () -> now);
    send("A new 1 1000 U; A amend 2 1 1000");
    Trade stated = Samples.message("A amend 3 2 1000").trade();
    Terms terms = stated.terms();
    Trade later =
        new Trade(
            stated.id(),
            "B",
            Side.BUY,
            new Terms(
                terms.pair(),
                1000,
                1100,
                terms.rate(),
                terms.tradeDate(),
                terms.valueDate().plusDays(1)),
            References.NONE);
    desk.apply(List.of(TradeMessage.of(Action.AMEND, "3", "2", later)));
    settleDay();
    desk.closeDay(Samples.VALUE_DATE);
    assertThat(desk.book().trades())
        .extracting(view -> view.trade().references().uti())
        .containsExactly("U");

    assertThat(desk.bookOf(Samples.VALUE_DATE).get(id("A/1")).change().successor())
        .contains(id("A/3"));
    assertThat(send("A amend 2 1 1000")).as("a repeat").isEqualTo("CANCELLED");
    assertThat(openTrades()).isEqualTo("A/3");
    assertThat(send("A cancel c 2")).isEqualTo("CANCELLED");
    assertThat(openTrades()).isEmpty();
  }

  @Test
  void aStaleDeskSeesThatAReplacementKeepsTheUti() {
    ClubDesk stale = Clubs.open(ledger, Samples.rules(LIMITS), folder.resolve("none"), () -> now);
    send("A new 1 1000 U; A amend 2 1 2000");
    assertThat(outcome(stale.apply(List.of(Samples.message("A new 3 3000 U"))).get(0)))
        .isEqualTo("uti_used");
  }

  private List<String> file(String bank, String text) throws IOException {
    Path file = Files.writeString(folder.resolve("trades.csv"), text);
    List<String> rows = new ArrayList<>();
    try (CapturedFile result =
        new FileCapture(desk).capture(file, Optional.of(bank), ReadOptions.AUTOMATIC)) {
      result.forEach(row -> rows.add(row.state().map(Enum::name).orElse(row.code())));
    }
    return rows;
  }

  private static String row(String id, int euros, String action) {
    return "%s,A,B,buy,EUR,USD,%d,%d,1.1,2026-11-10,2026-11-12,%s\n"
        .formatted(id, euros, euros * 11 / 10, action);
  }

  @Test
  void aReusedReferenceReturnsToSupersededTermsOnlyUnderANewOne() throws IOException {
    String day = HEADER + row("1", 10, ",") + row("1", 20, "amend,") + row("1", 30, "amend,1");
    assertThat(file("A", day)).containsExactly("CANCELLED", "CANCELLED", "ALLEGED");
    assertThat(file("A", day))
        .as("the same file")
        .containsExactly("CANCELLED", "CANCELLED", "ALLEGED");
    assertThat(file("A", HEADER + row("1", 30, "amend,") + row("1", 20, "amend,")))
        .containsExactly("ALLEGED", "repeat_ambiguous");
    assertThat(desk.book().size()).isEqualTo(3);
  }

  @Test
  void cancellationsNeedNoTermsAndNameOnlyTheFoldersBank() throws IOException {
    send("PAIR; A new 2 2000");
    String cancellations =
        "trade_id,party,action,replaces\n1,B,cancel,\nc,A,Cancel,2\n3,A,amend,1\n";
    assertThat(file("A", cancellations))
        .containsExactly("party_differs", "CANCELLED", "columns_invalid");
    assertThat(
            file(
                "A",
                HEADER + row("4", 20, ",1") + row("4", 20, "delete,1") + "1,A,,,,,,,,,,cancel,\n"))
        .containsExactly("value_invalid", "value_invalid", "MATCHED");
    assertThat(openTrades()).isEqualTo("A/1=B/1? B/1=A/1");
  }

  @Test
  void aBankSeesTheOthersRequestsButNoTermsWithAThirdBank() throws IOException {
    send("PAIR; A new 2 2000; B new 2 2000; A new 3 3000; B new 3 3000");
    BankReports reports = new BankReports(folder, desk, Samples.rules(LIMITS), () -> now);
    reports.writeIfChanged();
    send("A cancel c 1");
    reports.writeIfChanged();
    assertThat(folder.resolve("out/B/alleged.csv")).content().contains(",cancel,1,,B/1");

    file("A", HEADER + row("4", 40, "amend,2") + row("5", 50, "amend,3").replace("A,B", "A,C"));
    reports.writeIfChanged();
    assertThat(folder.resolve("out/B/alleged.csv"))
        .content()
        .containsPattern("4,A,B,buy,EUR,USD,40.00,.*,amend,2,,B/2")
        .contains(",cancel,3,,B/3")
        .doesNotContain("50.00");
    assertThat(folder.resolve("out/C/alleged.csv")).content().hasLineCount(1);
    assertThat(file("A", Files.readString(folder.resolve("out/A/trades.csv"))))
        .as("its own trades, captured again")
        .containsExactly("MATCHED", "MATCHED", "MATCHED", "ALLEGED", "ALLEGED");
    assertThat(desk.book().amendments().requestsTo("B")).hasSize(3);
    assertThat(send("B cancel d 3")).as("what B sees as a cancellation").isEqualTo("CANCELLED");
    assertThat(desk.book().allegedTo("C")).hasSize(1);
  }
}
