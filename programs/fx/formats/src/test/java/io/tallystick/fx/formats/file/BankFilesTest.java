package io.tallystick.fx.formats.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.DeskCase;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.club.report.BankReports;
import io.tallystick.fx.formats.file.BankFolders.Taken;
import io.tallystick.fx.formats.file.CapturedFile.Counts;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.SharedTail;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Files that banks deliver and receive. */
class BankFilesTest extends DeskCase {
  private static final String[] LIMITS = {"A: all 0", "B: all 0"};
  private static final String TRADE =
      "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,"
          + "value_date\n1,%s,%s,%s,EUR,USD,10.00,11.00,1.1,2026-11-10,2026-11-12\n";

  private BankFolders folders;

  @BeforeEach
  void openFolders() throws IOException {
    open(LIMITS);
    folders = new BankFolders(folder, new FileCapture(desk), () -> now);
  }

  private Path handIn(String bank, String name, Instant changed) throws IOException {
    String trade =
        bank.equals("A") ? TRADE.formatted("A", "B", "buy") : TRADE.formatted("B", "A", "sell");
    Path file = Files.writeString(folder.resolve("in").resolve(bank).resolve(name), trade);
    return Files.setLastModifiedTime(file, FileTime.from(changed));
  }

  @Test
  void aFileThatCannotBeAnsweredIsToldOnceAndHoldsUpNoOther() throws IOException {
    Files.createDirectories(folder.resolve("out"));
    Files.createFile(folder.resolve("out/A"));
    handIn("A", "good.csv", now.minusSeconds(60));
    handIn("B", "good.csv", now.minusSeconds(60));
    List<Taken> taken = folders.take();
    assertThat(taken).extracting(one -> one.counts().isPresent()).containsExactly(false, true);
    assertThat(taken.get(0).refusal()).contains("will be retried");
    assertThat(taken).extracting(Taken::isRetried).containsExactly(true, false);
    assertThat(folders.take()).isEmpty();
  }

  @Test
  void linksPipesAndHugeFilesAreRefusedUnread() throws Exception {
    Path other = handIn("B", ".unfinished", now.minusSeconds(60));
    Files.createSymbolicLink(folder.resolve("in/A/1.csv"), other);
    String pipe = folder.resolve("in/A/2.csv").toString();
    assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
    Path huge = folder.resolve("in/A/3.csv");
    try (RandomAccessFile sparse = new RandomAccessFile(huge.toFile(), "rw")) {
      sparse.setLength((1L << 28) + 1);
    }
    Files.setLastModifiedTime(huge, FileTime.from(now.minusSeconds(60)));
    assertThat(folders.take())
        .extracting(one -> one.refusal().replaceFirst(":.*", ""))
        .containsExactlyInAnyOrder("file_not_regular", "file_not_regular", "file_too_large");
    assertThat(folder.resolve("in/A")).isEmptyDirectory();
    assertThat(folder.resolve("done/A").toFile().list()).containsExactly("3.csv");
    assertThat(other).exists();
  }

  @Test
  void aFolderThatIsALinkIsNeitherReadNorWritten() throws IOException {
    Path elsewhere = Files.createDirectories(folder.resolve("elsewhere"));
    Files.delete(folder.resolve("in/A"));
    Files.createSymbolicLink(folder.resolve("in/A"), folder.resolve("in/B"));
    Files.createSymbolicLink(
        Files.createDirectories(folder.resolve("out")).resolve("B"), elsewhere);
    for (String side : new String[] {"in", "out"}) {
      Files.setPosixFilePermissions(
          folder.resolve(side), PosixFilePermissions.fromString("rwxrwxrwx"));
    }
    Path file = handIn("B", "day.csv", now.minusSeconds(60));
    assertThat(folders.take())
        .hasSize(2)
        .allMatch(one -> one.refusal().contains("must not be a link"));
    assertThat(file).exists();
    assertThat(desk.book().trades()).isEmpty();

    BankReports reports = new BankReports(folder, desk, Samples.rules(LIMITS), () -> now);
    assertThatThrownBy(reports::writeIfChanged).hasMessageContaining("must not be a link");
    assertThat(elsewhere).isEmptyDirectory();
    assertThat(folder.resolve("out/A/dues.csv")).exists();
  }

  /** Each call of the clock ends a turn, so the bank can act in the middle of a capture. */
  @Test
  void aFileThatIsRewrittenDuringItsCaptureIsCapturedInBothVersions() throws IOException {
    folders = new BankFolders(folder, new FileCapture(desk), () -> now = now.plusSeconds(1));
    Path file = handIn("A", "day.csv", now.minusSeconds(60));
    String trade = Files.readString(file);
    String first = trade + "x\n".repeat(9_000);
    Files.setLastModifiedTime(Files.writeString(file, first), FileTime.from(now.minusSeconds(60)));
    assertThat(folders.take()).isEmpty();

    Files.writeString(file, trade.replace("\n1,", "\n2,"));
    Files.setLastModifiedTime(file, FileTime.from(now.minusSeconds(30)));
    assertThat(folders.take().get(0).counts()).contains(new Counts(1, 0, 9_000, 0));
    assertThat(folder.resolve("done/A/day.csv")).hasContent(first);
    assertThat(folders.take().get(0).counts()).contains(new Counts(1, 0, 0, 0));
    assertThat(desk.book().trades()).hasSize(2);
    assertThat(folder.resolve("in/A")).isEmptyDirectory();
  }

  @Test
  void aTradeOfAnotherPartyIsRefused() throws IOException {
    Path file = handIn("A", "day.csv", now.minusSeconds(60));
    Path foreign = Files.copy(file, folder.resolve("in/B/day.csv"));
    Files.setLastModifiedTime(foreign, FileTime.from(now.minusSeconds(60)));
    folders.take();
    assertThat(folder.resolve("out/B/day.csv.result.csv")).content().contains("party_differs");
    assertThat(desk.book().trades()).hasSize(1);
  }

  @Test
  void aFileWithTheLongestNameIsAnswered() throws IOException {
    String begin = "a".repeat(200);
    handIn("A", begin + "b".repeat(55), now.minusSeconds(60));
    handIn("A", begin + "c".repeat(55), now.minusSeconds(60));
    assertThat(folders.take()).allMatch(one -> one.counts().isPresent()).hasSize(2);
    assertThat(folder.resolve("out/A").toFile().list())
        .hasSize(2)
        .allMatch(name -> name.startsWith(begin) && name.endsWith(".result.csv"));
  }

  @Test
  void whatARefusalQuotesCannotSteerATerminal() throws IOException {
    Path file = handIn("A", "steer.csv", now.minusSeconds(60));
    Files.writeString(file, Files.readString(file).replace("\n1,", "\n1\u001b[31m,"));
    Files.setLastModifiedTime(file, FileTime.from(now.minusSeconds(60)));
    folders.take();
    assertThat(folder.resolve("out/A/steer.csv.result.csv")).content().contains("\"\"1?[31m\"\"");
  }

  @Test
  void aBrokenFileIsRefusedByNameAndTheOthersGoOn() throws IOException {
    Path broken = folder.resolve("in/A/broken.json");
    Files.writeString(broken, "[".repeat(1_001));
    Files.setLastModifiedTime(broken, FileTime.from(now.minusSeconds(60)));
    handIn("B", "good.csv", now.minusSeconds(60));
    List<Taken> taken = folders.take();
    assertThat(taken).extracting(one -> one.counts().isPresent()).containsExactly(false, true);
    assertThat(taken.get(0).file()).isEqualTo(broken);
    assertThat(folder.resolve("out/A/broken.json.refused.txt"))
        .content()
        .contains("json_malformed");
    assertThat(folder.resolve("done/A/broken.json")).exists();
  }

  /**
   * Each call of the clock advances it by 0.4 s, so that a file of A takes up its whole time slice.
   */
  @Test
  void banksTakeTurns() throws IOException {
    folders =
        new BankFolders(
            folder, new FileCapture(desk), () -> now = now.plus(Duration.ofMillis(400)));
    for (int file = 1; file <= 5; file++) {
      handIn("A", file + ".csv", now.minusSeconds(60));
    }
    handIn("B", "single.csv", now.minusSeconds(60));
    List<Taken> first = folders.take();
    assertThat(first)
        .extracting(one -> folder.resolve("in").relativize(one.file()).toString())
        .contains("A/1.csv", "B/single.csv")
        .doesNotContain("A/5.csv");
    assertThat(folders.hasMore()).isTrue();
    while (folders.hasMore()) {
      folders.take();
    }
    assertThat(folder.resolve("done/A/5.csv")).exists();
  }

  @Test
  void aMendedFileReplacesTheRefusalAndARepeatedOneSaysSo() throws IOException {
    Path file = handIn("A", "day.csv", now.minusSeconds(60));
    String trade = Files.readString(file);
    Files.writeString(file, trade.replace("trade_id", "number"));
    Files.setLastModifiedTime(file, FileTime.from(now.minusSeconds(60)));
    folders.take();
    Path refusal = folder.resolve("out/A/day.csv.refused.txt");
    assertThat(refusal).content().contains("columns_invalid");

    handIn("A", "day.csv", now.minusSeconds(60));
    assertThat(folders.take().get(0).counts().orElseThrow().isRepeated()).isFalse();
    assertThat(refusal).doesNotExist();
    assertThat(folder.resolve("out/A/day.csv.result.csv")).exists();

    handIn("A", "again.csv", now.minusSeconds(60));
    assertThat(folders.take().get(0).counts().orElseThrow().isRepeated()).isTrue();
  }

  @Test
  void aRepeatedFileOfAnOldValueDateSaysSo() throws IOException {
    HistorySource withoutPastTrades =
        new HistorySource(folder.resolve("desk"), SharedTail.none(), Clubs::books, 0);
    desk = Clubs.open(ledger, Samples.rules(LIMITS), withoutPastTrades, () -> now);
    folders = new BankFolders(folder, new FileCapture(desk), () -> now);
    handIn("A", "day.csv", now.minusSeconds(60));
    assertThat(folders.take().get(0).counts()).contains(new Counts(1, 0, 0, 0));
    desk.cancel(id("A/1"));
    settleDay();
    desk.closeDay(Samples.VALUE_DATE);
    assertThat(desk.book().size()).isZero();
    handIn("A", "again.csv", now.minusSeconds(60));
    assertThat(folders.take().get(0).counts()).contains(new Counts(1, 0, 0, 1));
  }

  /**
   * There are more rows than fit into one batch of captures. Each is refused: none is stored, all
   * are answered.
   */
  @Test
  void refusedRowsAreWrittenOutInTheirOrder() throws IOException {
    Path file = handIn("A", "short.csv", now.minusSeconds(60));
    Files.writeString(file, Files.readString(file).lines().findFirst().orElseThrow() + '\n');
    Files.writeString(file, "a,b\n".repeat(20_000), StandardOpenOption.APPEND);
    Files.setLastModifiedTime(file, FileTime.from(now.minusSeconds(60)));
    assertThat(folders.take().get(0).counts()).contains(new Counts(0, 0, 20_000, 0));
    List<String> answers = Files.readAllLines(folder.resolve("out/A/short.csv.result.csv"));
    assertThat(answers).hasSize(20_001);
    assertThat(answers.get(1_000))
        .startsWith("1001,,REFUSED,,row_malformed,")
        .hasSizeGreaterThan(50);
    assertThat(answers.subList(1_001, answers.size()))
        .as("later rows have the code alone")
        .allMatch(row -> row.matches("\\d+,,REFUSED,,row_malformed,"));
  }

  @Test
  void aFileOfAClockThatIsAheadIsTakenOnceItStaysAsItIs() throws IOException {
    Path file = handIn("A", "ahead.csv", now.plus(Duration.ofHours(1)));
    assertThat(folders.take()).isEmpty();
    now = now.plusSeconds(2);
    Files.setLastModifiedTime(file, FileTime.from(now.plus(Duration.ofHours(1))));
    assertThat(folders.take()).as("it has changed").isEmpty();
    now = now.plusSeconds(3);
    assertThat(folders.take()).hasSize(1);
  }

  @Test
  void reportsThatTakeASecondPauseForNine() throws IOException {
    Iterator<Integer> seconds = List.of(0, 1, 9, 10, 11).iterator();
    BankReports reports =
        new BankReports(folder, desk, Samples.rules(LIMITS), () -> now.plusSeconds(seconds.next()));
    reports.writeIfChanged();
    capture("A/7 buys EUR 1000 from B for USD 1100");
    reports.writeIfChanged();
    Path trades = folder.resolve("out/A/trades.csv");
    assertThat(trades).content().doesNotContain("MATCHED");
    reports.writeIfChanged();
    assertThat(trades).content().contains("MATCHED");
  }

  @Test
  void banksFindWhatIsAllegedToThemAndWhatKeepsItFromTheirOwn() throws IOException {
    capture("A/7 buys EUR 1000001 from B for JPY 1628502");
    desk.capture(
        List.of(
            Samples.trade("A/1 buys EUR 1000 from B for USD 1100"),
            Samples.trade("B/9 sells EUR 1000 to A for USD 1101")));
    new BankReports(folder, desk, Samples.rules(LIMITS), () -> now).writeIfChanged();
    assertThat(folder.resolve("out/B/alleged.csv"))
        .content()
        .contains("1,A,B,buy,EUR,USD,10.00,11.00")
        .contains("B/9 and A/1: quote_amount is 11.01 here and 11.00 there")
        .doesNotContain("JPY");
    assertThat(folder.resolve("out/B/dues.csv"))
        .content()
        .contains("EUR,2026-11-12,-10000.01,10000.01,3400.01 + 3300.00 + 3300.00");
  }
}
