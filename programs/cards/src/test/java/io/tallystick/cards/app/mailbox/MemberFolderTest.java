package io.tallystick.cards.app.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.booking.FileClearing;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.client.RowResult;
import io.tallystick.program.inbox.Retries;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a member does in its folders concerns that member alone. A acquires, B issues. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MemberFolderTest {
  private static final byte[] FIRST = Samples.file("A", 1, List.of(Samples.sale(1, "100")));
  private static final long ONE_SALE = -100 + 5;

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private Instant now = Instant.now();

  @BeforeEach
  void load() throws IOException {
    Clearer.load(ledger);
    for (String name : List.of("in/A", "in/B", "out/A", "out/B", "elsewhere")) {
      Files.createDirectories(at(name));
    }
  }

  private Path at(String name) {
    return folder.resolve(name);
  }

  private Exchange exchange(Ledger through) {
    FileClearing clearing = new FileClearing(through, CardKeys.create(new Random(1)), 2);
    return new Exchange(at("in"), at("out"), clearing, () -> now);
  }

  /** One line for each file and each failure. */
  private List<String> serve(Ledger through) throws IOException {
    List<String> log = new ArrayList<>();
    new MemberTurns(
            exchange(through),
            () -> now,
            file -> log.add(file.member() + " " + file.accepted() + " " + file.refused()),
            log::add)
        .run();
    now = now.plus(Retries.PAUSE);
    return log.stream().map(String::strip).toList();
  }

  private void pipe(String name) throws Exception {
    assertThat(new ProcessBuilder("mkfifo", at(name).toString()).start().waitFor()).isZero();
  }

  @Test
  void linksPipesAndHugeFilesAreRefusedUnread() throws Exception {
    Path target = Files.write(at("elsewhere/file"), FIRST);
    Files.createSymbolicLink(at("in/A/1"), target);
    pipe("in/A/2");
    try (RandomAccessFile sparse = new RandomAccessFile(at("in/A/3").toFile(), "rw")) {
      sparse.setLength((1L << 32) + 1);
    }
    assertThat(serve(ledger))
        .containsExactly("A 0 file_not_regular", "A 0 file_not_regular", "A 0 file_too_large");
    assertThat(at("in/A")).isEmptyDirectory();
    assertThat(target).hasBinaryContent(FIRST);
  }

  @Test
  void aRefusalQuotesNothingFromAnotherMembersFile() throws IOException {
    byte[] damaged = FIRST.clone();
    damaged[damaged.length - 2] ^= 1;
    Files.write(at("in/B/x"), damaged);
    assertThat(serve(ledger)).containsExactly("B 0 file_of_another_member");
  }

  /** A link in a folder that every user may write to. */
  private Path membersLink(String link, String target) throws IOException {
    Files.setPosixFilePermissions(
        at(link).getParent(), PosixFilePermissions.fromString("rwxrwxrwx"));
    return Files.createSymbolicLink(at(link), at(target));
  }

  @Test
  void anOperatorMayLinkMembersFoldersToTheirHomes() throws IOException {
    for (String side : new String[] {"in", "out"}) {
      Path home = Files.createDirectories(at("home/A/" + side));
      Files.delete(at(side + "/A"));
      Files.createSymbolicLink(at(side + "/A"), home);
    }
    Files.write(at("home/A/in/x"), FIRST);
    assertThat(serve(ledger)).containsExactly("A 1");
    assertThat(at("home/A/out/A-1.result")).content().contains("\nT|1|0|");
  }

  @Test
  void aFolderThatIsALinkGivesNoAccessToAnotherMembersFiles() throws IOException {
    Files.write(at("in/A/x"), FIRST);
    Files.delete(at("in/B"));
    membersLink("in/B", "in/A");
    assertThatThrownBy(() -> exchange(ledger).clearArrived("B", Instant.MAX, file -> {}))
        .hasMessageContaining("must not be a link");
    assertThat(at("in/A/x")).exists();
  }

  @Test
  void nothingIsWrittenThroughALinkOrPipeInTheOutputFolder() throws Exception {
    Path keys = Files.writeString(at("elsewhere/keys"), "keys");
    Files.createSymbolicLink(at("out/A/A-1.result"), keys);
    pipe("out/B/A-1.tcf");
    Files.write(at("in/A/x"), FIRST);
    assertThat(serve(ledger)).containsExactly("A 1");
    assertThat(keys).hasContent("keys");
    assertThat(at("out/A/A-1.result")).content().contains("\nT|1|0|");
  }

  @ParameterizedTest
  @ValueSource(strings = {"link", "file", "name taken"})
  void anIssuersUnusableFolderStopsNoAcquirerAndLosesNoPresentment(String fault)
      throws IOException {
    Files.delete(at("out/B"));
    Path obstacle =
        switch (fault) {
          case "link" -> membersLink("out/B", "elsewhere");
          case "file" -> Files.createFile(at("out/B"));
          default -> Files.createDirectories(at("out/B/A-1.tcf"));
        };
    Files.write(at("in/A/x"), FIRST);
    assertThat(serve(ledger))
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo("A 1"),
            line -> assertThat(line).startsWith("B: files_not_written"));
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(ONE_SALE);
    assertThat(at("elsewhere")).isEmptyDirectory();

    Files.delete(obstacle);
    assertThat(serve(ledger)).isEmpty();
    assertThat(Samples.firstPass(Files.newInputStream(at("out/B/A-1.tcf"))).records()).isEqualTo(1);
    assertThat(at("out/.undelivered/B")).isEmptyDirectory();
  }

  private interface Change {
    void run() throws IOException;
  }

  /** A ledger that lets the sender act between the check of its file and the clearing. */
  private Ledger whenAccepted(Change change) {
    return new ForwardingLedger(ledger) {
      @Override
      public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
        try {
          if (rows.get(0).code() == Code.FILE_TAKEN) {
            change.run();
          }
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        return super.submit(rows);
      }
    };
  }

  @Test
  void onlyTheBytesThatWereAcceptedAreCleared() throws IOException {
    Path file = Files.write(at("in/A/x"), FIRST);
    byte[] other = Samples.file("A", 1, List.of(Samples.sale(1, "900")));
    assertThat(serve(whenAccepted(() -> Files.write(file, other))))
        .singleElement()
        .asString()
        .contains("changed the file while it was read");
    assertThat(serve(ledger)).containsExactly("A 0 file_already_accepted");

    Files.write(file, FIRST);
    assertThat(serve(ledger)).containsExactly("A 1");
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(ONE_SALE);
  }

  @Test
  void aFileThatReplacesTheAcceptedOneIsClearedAfterIt() throws IOException {
    Path file = Files.write(at("in/A/x"), FIRST);
    Change replace =
        () -> {
          Files.delete(file);
          Files.write(file, Samples.file("A", 2, List.of(Samples.sale(2, "100"))));
        };
    assertThat(serve(whenAccepted(replace))).containsExactly("A 1");
    assertThat(serve(ledger)).containsExactly("A 1");
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(2 * ONE_SALE);
  }

  @Test
  void readingManyHeadersEndsWithTheTurnAndContinuesInTheNext() throws IOException {
    for (int number = 0; number < 600; number++) {
      Files.createFile(at("in/A/empty-" + number));
    }
    Files.write(at("in/A/x"), FIRST);
    Exchange exchange = exchange(ledger);
    List<ClearedFile> cleared = new ArrayList<>();
    assertThat(exchange.clearArrived("A", now, cleared::add)).isTrue();
    assertThat(cleared).isEmpty();
    exchange.clearArrived("A", now, cleared::add);
    assertThat(cleared).extracting(ClearedFile::accepted).containsExactly(1L);
  }

  @Test
  void oneMembersFolderKeepsNoOtherFromItsStatement() throws IOException {
    Clearer.clear(ledger, FIRST);
    new WindowClosing(ledger).close("anna");
    Files.delete(at("out/A"));
    membersLink("out/A", "elsewhere");
    Files.createDirectories(at("out/B/B-EUR-1.csv"));
    assertThatThrownBy(() -> new Statements(ledger, at("out")).write(1))
        .hasMessageContaining("must not be a link");
    assertThat(at("elsewhere")).isEmptyDirectory();
    assertThat(at("out/B/B-USD-1.camt053.xml")).exists();
    assertThat(at("out/C/C-EUR-1.camt053.xml")).exists();
  }

  @Test
  void resultsThatAMemberReplacedDoNotStopTheReport() throws Exception {
    Files.writeString(at("out/A/A-1.result"), "H|\nR|2|arn|card|card_invalid|text\nT|\n");
    Files.writeString(at("out/A/A-2.result"), "R|\nR|2|arn|card|<b>|text\n");
    Files.write(at("out/A/A-3.result"), new byte[1 << 20]);
    Files.createSymbolicLink(at("out/A/A-4.result"), at("out/A/A-1.result"));
    pipe("out/A/A-5.result");
    assertThat(
            new ResultFiles(at("out")).rejects(List.of("A/1", "A/2", "A/3", "A/4", "A/5", "A/6")))
        .hasSize(1)
        .containsEntry("card_invalid", 1L);
  }
}
