package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.load.BankFileLoading;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.nostro.load.LoadedFile;
import io.tallystick.program.inbox.QuietFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bank that delivers every file under the same name, and with the same time. */
class BankFolderTest {
  private static final FileTime CHANGED = FileTime.fromMillis(1_000);

  @TempDir Path folder;
  private final List<String> reasons = new ArrayList<>();
  private final List<String> alarms = new ArrayList<>();

  private Runnable afterLoad = () -> {};

  private void deliver(List<String> texts) throws IOException {
    TestBank bank = new TestBank(folder);
    InstantSource clock = () -> Instant.ofEpochSecond(0, bank.ledger.newestNs());
    BankFolder server =
        new BankFolder(
            folder,
            new BankFileLoading(bank.money, bank.tables, currency -> 2, clock),
            new QuietFiles(clock),
            new BankFolder.Results() {
              @Override
              public void loaded(String file, LoadedFile result) {
                alarms.addAll(result.alarms());
                afterLoad.run();
              }

              @Override
              public void refused(String file, TallystickException reason) {
                reasons.add(reason.getMessage());
              }
            });
    Path file = Files.createDirectories(folder.resolve("in")).resolve("day.sta");
    for (String text : texts) {
      Files.setLastModifiedTime(Files.writeString(file, text), CHANGED);
      server.run();
    }
  }

  @Test
  void everyLoadedFileIsKept() throws IOException {
    List<String> texts =
        List.of(
            TestBank.statement("0", 100, 100),
            TestBank.statement("1", 100, 100),
            TestBank.statement("2", 100, 100));
    deliver(texts);
    assertThat(folder.resolve("done/day.sta")).hasContent(texts.get(0));
    assertThat(folder.resolve("done/1000-day.sta")).hasContent(texts.get(1));
    assertThat(folder.resolve("done/1001-day.sta")).hasContent(texts.get(2));
  }

  @Test
  void aFileThatArrivesWhileItsPredecessorIsLoadedStaysToBeLoaded() throws IOException {
    Path file = folder.resolve("in/day.sta");
    String next = TestBank.statement("1", 100, 100);
    afterLoad =
        () -> assertThatCode(() -> Files.writeString(file, next)).doesNotThrowAnyException();

    deliver(List.of(TestBank.statement("0", 100, 100)));

    assertThat(file).hasContent(next);
  }

  @Test
  void everyRefusedFileIsKeptWithItsOwnReason() throws IOException {
    deliver(List.of("no statement", "<Document"));
    assertThat(reasons).hasSize(2).doesNotHaveDuplicates();
    assertThat(folder.resolve("refused/day.sta")).hasContent("no statement");
    assertThat(folder.resolve("refused/day.sta.reason.txt")).hasContent(reasons.get(0));
    assertThat(folder.resolve("refused/1000-day.sta")).hasContent("<Document");
    assertThat(folder.resolve("refused/1000-day.sta.reason.txt")).hasContent(reasons.get(1));
  }

  @Test
  void onlyAlarmsThatOutlastTheFoldersFilesAreReported() throws IOException {
    Path first = Files.createDirectories(folder.resolve("in")).resolve("first.sta");
    Files.setLastModifiedTime(
        Files.writeString(first, BookingDaysTest.swept("41/1+ 0 50a")), FileTime.fromMillis(0));

    deliver(List.of(BookingDaysTest.swept("41/2+ 0 7b")));

    assertThat(alarms).singleElement().asString().contains("the page after S2");
  }
}
