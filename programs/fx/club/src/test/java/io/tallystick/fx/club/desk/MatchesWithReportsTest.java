package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.book.Delivery;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.VenueIds;
import io.tallystick.fx.trades.book.VenueReport;
import io.tallystick.fx.trades.book.VenueReport.Resent;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * FIX reports share a request with their matches. Messages are {@linkplain Samples#message short}.
 */
class MatchesWithReportsTest extends DeskCase {
  private static final DeskRules RULES = Samples.rules("A: all 0", "B: all 0");

  private int requests;
  private boolean isSentTwice;

  private ClubDesk open(Ledger on) {
    Ledger counted =
        new ForwardingLedger(on) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            requests++;
            if (isSentTwice) {
              super.submit(rows).join();
            }
            return super.submit(rows);
          }
        };
    return Clubs.open(counted, RULES, folder.resolve("none"), () -> now);
  }

  private static List<TradeMessage> rows(String text) {
    return Stream.of(text.split(";")).filter(one -> !one.isBlank()).map(Samples::message).toList();
  }

  private static List<TradeMessage> reports(String text) {
    VenueReport report = new VenueReport("X", "X", 1, VenueIds.NONE, Resent.NO);
    Delivery delivery = new Delivery(report, Set.of("X"), Optional.empty(), false);
    return rows(text).stream().map(row -> row.delivered(delivery)).toList();
  }

  private static String results(List<Capture> captures) {
    return captures.stream()
        .map(one -> one.isTaken() ? one.view().state().name() : one.refusal().orElseThrow().code())
        .collect(Collectors.joining(" "));
  }

  private static String pairs(ClubDesk desk) {
    return desk.book()
        .matched()
        .map(pair -> pair.first().id() + "=" + pair.second().id())
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # earlier turn | this turn                             | requests | matches
      ''             | A new 1 100; B new 1 100              | 1 | A/1=B/1
      A new 1 100 U  | B new 1 100 U                         | 1 | A/1=B/1
      A new 1 100    | A new 2 200; B new 1 100; B new 2 200; B new 3 300 | 1 | A/1=B/1 A/2=B/2
      ''             | A new 1 100; A new 2 100              | 1 | ''
      ''             | A new 1 100 U; B new 1 100 V          | 1 | ''
      A new 1 100    | B new 1 100 U                         | 2 | A/1=B/1
      A new 1 100    | A new 2 100; B new 1 100              | 2 | A/1=B/1
      A new 1 100    | B new 1 100; B new 2 100              | 2 | A/1=B/1
      """)
  void onlyACertainMatchSharesTheRequest(String earlier, String turn, int sent, String matches) {
    desk = open(ledger);
    desk.apply(reports(earlier));
    requests = 0;

    assertThat(desk.apply(reports(turn))).allMatch(Capture::isTaken);
    assertThat(pairs(desk)).isEqualTo(matches);
    assertThat(pairs(open(ledger))).isEqualTo(matches);
    assertThat(requests).as("and a new desk finds nothing to record").isEqualTo(sent);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # both know | only the other desk knows | this turn                | results                   | matches
      A new 1 100 | B new 9 100               | B new 1 100              | ALLEGED                   | A/1=B/9
      A new 1 100 | A cancel 2 1              | B new 1 100              | ALLEGED                   | ''
      A new 1 100 | B new 1 100               | B new 1 100              | MATCHED                   | A/1=B/1
      A new 1 100 | B new 1 200               | B new 1 100              | trade_id_conflict         | ''
      A new 1 100 | A new 2 100 U             | B new 1 100 U            | MATCHED                   | A/2=B/1
      ''          | A new 1 200               | A new 1 100; B new 1 100 | trade_id_conflict ALLEGED | ''
      ''          | A new 1 100; B new 1 100  | A new 1 100              | MATCHED                   | A/1=B/1
      ''          | A new 1 100 U; B new 1 100 U | B new 1 100 U         | MATCHED                   | A/1=B/1
      """)
  void whatAnotherDeskBookedFirstStands(
      String known, String unseen, String turn, String results, String matches) {
    ClubDesk other = open(ledger);
    other.apply(reports(known));
    desk = open(ledger);
    assertThat(other.apply(reports(unseen))).allMatch(Capture::isTaken);

    assertThat(results(desk.apply(reports(turn)))).isEqualTo(results);
    assertThat(pairs(desk)).isEqualTo(matches);
    assertThat(pairs(open(ledger))).isEqualTo(matches);
  }

  @Test
  void aRequestWhoseResponseWasLostIsAcknowledged() {
    desk = open(ledger);
    isSentTwice = true;
    assertThat(results(desk.apply(reports("A new 1 100; B new 1 100; A new 2 200 U"))))
        .isEqualTo("MATCHED MATCHED ALLEGED");
    assertThat(open(ledger).captured()).isEqualTo(3);
  }

  @Test
  void reportsThatAClosedAccountRefusedCanBeSentAgain() {
    List<TradeMessage> both = reports("A new 1 100 U; B new 1 100 U");
    desk = open(ledger);
    ledger.openOther("shop:" + Accounts.none().ledger(), Accounts.none().ledger());
    ledger.close(Accounts.TURN);
    assertThat(desk.apply(both)).noneMatch(Capture::isTaken);
    ledger.release(Accounts.TURN);
    assertThat(results(desk.apply(both))).isEqualTo("MATCHED MATCHED");
  }

  @Test
  void reportsMatchAsTheRowsOfAFileDo() {
    Random random = new Random(1);
    ClubDesk ofReports = open(ledger);
    ClubDesk ofRows = open(InMemoryLedger.unsigned(Code::isOurs));
    for (int turn = 0; turn < 200; turn++) {
      List<String> texts = new ArrayList<>();
      for (int left = random.nextInt(5); left >= 0; left--) {
        int euros = 100 * (1 + turn / 4 + random.nextInt(4));
        String uti = random.nextBoolean() ? "" : "U" + euros + random.nextInt(2);
        String bank = random.nextBoolean() ? "A" : "B";
        texts.add("%s new %d-%d %d %s".formatted(bank, turn, left, euros, uti));
      }
      String text = String.join(";", texts);
      assertThat(results(ofReports.apply(reports(text))))
          .as(text)
          .isEqualTo(results(ofRows.apply(rows(text))));
    }
    assertThat(pairs(open(ledger))).isNotEmpty().isEqualTo(pairs(ofRows));
  }
}
