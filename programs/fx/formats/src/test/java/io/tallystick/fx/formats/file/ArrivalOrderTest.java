package io.tallystick.fx.formats.file;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.DeskCase;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.formats.file.BankFolders.Taken;
import io.tallystick.fx.formats.file.CapturedFile.Counts;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.tables.ReadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Files and rows that arrive in another order than their bank meant. A row is written {@code t=10}
 * (a trade of EUR 10), {@code a>t=20} (a amends t to EUR 20) or {@code c>t} (c cancels t).
 */
class ArrivalOrderTest extends DeskCase {
  private static final String[] LIMITS = {"A: all 0", "B: all 0"};
  private static final String HEADER =
      "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,"
          + "value_date,action,replaces\n";

  private BankFolders folders;

  @BeforeEach
  void openFolders() throws IOException {
    open(LIMITS);
    folders = new BankFolders(folder, new FileCapture(desk), () -> now);
  }

  @AfterEach
  void closeFolders() throws IOException {
    folders.close();
  }

  private void restart() throws IOException {
    folders.close();
    desk = Clubs.open(ledger, Samples.rules(LIMITS), folder.resolve("desk"), () -> now);
    folders = new BankFolders(folder, new FileCapture(desk), () -> now);
  }

  private static String row(String text) {
    String[] sides = text.split("=", -1);
    String[] ids = sides[0].split(">", -1);
    String action = ids.length == 1 ? "new," : (sides.length == 1 ? "cancel," : "amend,") + ids[1];
    int euros = sides.length == 1 ? 1 : Integer.parseInt(sides[1]);
    return "%s,A,B,buy,EUR,USD,%d.00,%d.00,2,2026-11-10,2026-11-12,%s\n"
        .formatted(ids[0], euros, 2 * euros, action);
  }

  /** Each file arrives a millisecond after the one before. */
  private Path drop(String name, String rows) throws IOException {
    now = now.plusMillis(1);
    String table = Stream.of(rows.split(" ")).map(ArrivalOrderTest::row).collect(joining());
    Path file = Files.writeString(folder.resolve("in/A").resolve(name), HEADER + table);
    return Files.setLastModifiedTime(file, FileTime.from(now));
  }

  private List<Taken> takeAfter(int seconds) throws IOException {
    now = now.plusSeconds(seconds);
    return folders.take();
  }

  /** The trades that could still match, such as {@code a=20}. */
  private List<String> live() {
    return desk.book()
        .trades(TradeState.ALLEGED)
        .map(trade -> trade.reference() + '=' + trade.terms().baseAmount() / 100)
        .sorted()
        .toList();
  }

  private Path result(String name) {
    return folder.resolve("out/A").resolve(name + ".result.csv");
  }

  /** A slash separates files. Their names sort against their arrival. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      t=10 / c>t                     | ''
      t=10 / a>t=20 / b>t=30         | b=30
      c>t / t=10                     | ''
      c>t t=10                       | ''
      c>t u=5 / v=6 / t=10           | u=5 v=6
      a>t=20 / t=10 b>t=30           | b=30
      a>t=20 t=10 b>t=30             | b=30
      a>t=20 / b>t=30 / t=10         | b=30
      b>a=30 / a>t=20 / t=10         | b=30
      t=10 b>a=30 a>t=20 d>t=40      | d=40
      c>a u=5 / b>u=6 / t=10 a>t=20  | b=6
      """)
  void aChangeIsAppliedRightAfterWhatItNames(String files, String expected) throws IOException {
    char name = 'z';
    for (String rows : files.split(" / ", -1)) {
      drop(name-- + ".csv", rows);
    }
    assertThat(takeAfter(3))
        .filteredOn(file -> !file.isRetried())
        .hasSize('z' - name)
        .allMatch(file -> file.counts().orElseThrow().refused() == 0);
    assertThat(String.join(" ", live())).isEqualTo(expected);
    assertThat(folder.resolve("in/A")).isEmptyDirectory();
  }

  /** Each MT300 has its reference, its function, what it names and its euros. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      t NEWT - 10 / a AMND t 20 / b AMND t 30 / c CANC t 30 | ''
      t NEWT - 10 / a AMND t 20 / b AMND a 30 / c CANC t 10 | ''
      a AMND t 20 / b AMND t 30 / c CANC t 30 / t NEWT - 10 | ''
      a AMND t 20 / b AMND a 30 / c CANC t 30 / t NEWT - 10 | ''
      c CANC t 30 / a AMND t 20 / b AMND t 30 / t NEWT - 10 | ''
      c CANC t 30 / t NEWT - 10 / a AMND t 20 / b AMND t 30 | b=30
      t NEWT - 10 / a AMND t 20 / b AMND t 30 / c CANC t 40 | b=30
      """)
  void aCancFindsItsTradeBehindTwoAmendments(String files, String expected) throws IOException {
    folders.close();
    DeskRules rules = Samples.withBics(List.of());
    desk = Clubs.open(ledger, rules, folder.resolve("desk"), () -> now);
    folders = new BankFolders(folder, new FileCapture(desk), () -> now);
    for (String text : files.split(" / ", -1)) {
      String[] words = text.split(" ", -1);
      String message =
          """
          {1:F01AAAADEFFAXXX0000000000}{2:I300BBBBUS33XXXXN}{4:
          :15A:
          :20:%s
          %s:22A:%s
          :82A:AAAADEFF
          :87A:BBBBUS33
          :15B:
          :30T:20261110
          :30V:20261112
          :36:2,
          :32B:EUR%s,
          :33B:USD%d,
          -}"""
              .formatted(
                  words[0],
                  words[2].equals("-") ? "" : ":21:" + words[2] + '\n',
                  words[1],
                  words[3],
                  2 * Integer.parseInt(words[3]));
      now = now.plusMillis(1);
      Path file = Files.writeString(folder.resolve("in/A/" + words[0] + ".fin"), message);
      Files.setLastModifiedTime(file, FileTime.from(now));
    }
    takeAfter(3);
    assertThat(String.join(" ", live())).isEqualTo(expected);
    assertThat(result("c.fin"))
        .content()
        .contains(expected.isEmpty() ? "CANCELLED" : "cancellation_differs");
  }

  @Test
  void aChangeIsRefusedAfterAMinuteAndDelaysNoOtherRowOrFile() throws IOException {
    Path file = drop("first.csv", "u=5 c>t v=6");
    drop("second.csv", "w=7");
    assertThat(takeAfter(3)).extracting(Taken::isRetried).containsExactly(true, false);
    assertThat(live()).containsExactly("u=5", "v=6", "w=7");
    assertThat(folders.hasMore()).isFalse();

    assertThat(takeAfter(59)).isEmpty();
    assertThat(file).exists();
    assertThat(result("first.csv")).doesNotExist();

    assertThat(takeAfter(1).get(0).counts()).contains(new Counts(2, 0, 1, 0));
    assertThat(Files.readAllLines(result("first.csv")).get(2))
        .startsWith("3,A/c,REFUSED,,trade_not_found,");
    assertThat(folder.resolve("done/A/first.csv")).exists();
    drop("third.csv", "t=10");
    takeAfter(3);
    assertThat(live()).as("a refused change has no later effect").contains("t=10");
  }

  @Test
  void aTradeThatArrivedWithinTheMinuteCountsEvenIfItIsReadLater() throws IOException {
    drop("cancel.csv", "c>t");
    takeAfter(3);
    now = now.plusSeconds(59);
    drop("trade.csv", "t=10");
    assertThat(takeAfter(1)).isEmpty();
    takeAfter(2);
    assertThat(live()).isEmpty();
    assertThat(result("cancel.csv")).content().contains("CANCELLED");
  }

  @Test
  void aTradeMayArriveAnotherWay() throws IOException {
    drop("cancel.csv", "c>t");
    takeAfter(3);
    Trade trade = Samples.trade("A/t buys EUR 1000 from B for USD 1100");
    desk.capture(List.of(trade));
    assertThat(takeAfter(1).get(0).counts()).contains(new Counts(1, 0, 0, 0));
    assertThat(desk.book().state(trade.id())).contains(TradeState.CANCELLED);
  }

  @Test
  void aChangeStillWaitsAfterARestart() throws IOException {
    drop("cancel.csv", "c>t");
    takeAfter(3);
    restart();
    takeAfter(600);
    drop("trade.csv", "t=10");
    takeAfter(3);
    assertThat(live()).isEmpty();
    assertThat(result("cancel.csv")).content().contains("CANCELLED");
    assertThat(folder.resolve("done/A").toFile().list((in, name) -> !name.startsWith(".")))
        .containsExactlyInAnyOrder("cancel.csv", "trade.csv");
  }

  @Test
  void aChangeSurvivesItsFileBeingReplacedWhileTheDeskIsDown() throws IOException {
    drop("day.csv", "c>t");
    takeAfter(3);
    long waitingSince = now.toEpochMilli();
    restart();
    drop("day.csv", "t=10 u=5");
    takeAfter(3);
    assertThat(live()).containsExactly("u=5");
    assertThat(result(waitingSince + "-day.csv")).content().contains("CANCELLED");
    assertThat(result("day.csv")).content().contains("A/u,ALLEGED");
  }

  @Test
  void everyFileOfOneNameIsKept() throws IOException {
    for (int trade = 1; trade <= 3; trade++) {
      Path file = drop("day.csv", trade + "=10");
      now = Samples.CAPTURE;
      Files.setLastModifiedTime(file, FileTime.from(now.minusSeconds(3)));
      folders.take();
    }
    assertThat(folder.resolve("done/A").toFile().list()).hasSize(3);
  }

  @Test
  void theCommandWaitsUntilTheEndOfItsFile() throws IOException {
    Path file = drop(".day.csv", "c>t d>missing t=10");
    try (CapturedFile captured =
        new FileCapture(desk).capture(file, Optional.empty(), ReadOptions.AUTOMATIC)) {
      assertThat(captured.counts()).isEqualTo(new Counts(2, 0, 1, 0));
      assertThat(captured.firstRefused().get(0).trade()).isEqualTo("A/d");
    }
    assertThat(live()).isEmpty();
  }

  /** The model: a trade ends as its last change says, wherever the trade itself arrives. */
  @Test
  void tradesThatArriveLateEndAsIfTheyHadComeFirst() throws IOException {
    Random random = new Random(66);
    List<String> rows = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int trade = 0; trade < 40; trade++) {
      String id = "t" + trade;
      List<String> own = new ArrayList<>();
      String last = id + "=1";
      for (int change = 0, changes = random.nextInt(4); change < changes; change++) {
        own.add(id + 'a' + change + '>' + id + '=' + (change + 2));
        last = id + 'a' + change + '=' + (change + 2);
      }
      if (random.nextBoolean()) {
        own.add(id + "c>" + id);
      } else {
        expected.add(last);
      }
      own.add(random.nextInt(own.size() + 1), id + "=1");
      int at = 0;
      for (String row : own) {
        at += random.nextInt(rows.size() - at + 1);
        rows.add(at++, row);
      }
    }
    for (int from = 0; from < rows.size(); ) {
      int to = Math.min(rows.size(), from + 1 + random.nextInt(8));
      drop(random.nextInt(1_000) + "-" + from + ".csv", String.join(" ", rows.subList(from, to)));
      from = to;
      if (random.nextInt(3) == 0) {
        takeAfter(3);
      }
      if (random.nextInt(8) == 0) {
        restart();
      }
    }
    takeAfter(3);
    assertThat(live()).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(folder.resolve("in/A")).isEmptyDirectory();
  }
}
