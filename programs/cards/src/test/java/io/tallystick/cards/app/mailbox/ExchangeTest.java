package io.tallystick.cards.app.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.booking.FileClearing;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.FileSummary;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.client.RowResult;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member drops a file and receives its result; issuers receive their presentments. */
class ExchangeTest {
  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private Instant now = Instant.now();

  @BeforeEach
  void load() throws IOException {
    Clearer.load(ledger);
    Files.createDirectories(folder.resolve("in/A"));
  }

  private List<ClearedFile> clear() throws IOException {
    return clear(ledger);
  }

  private List<ClearedFile> clear(Ledger through) throws IOException {
    CardKeys keys = CardKeys.create(new Random(1)).with("B", new byte[32]);
    FileClearing clearing = new FileClearing(through, keys, 2);
    Exchange exchange =
        new Exchange(folder.resolve("in"), folder.resolve("out"), clearing, () -> now);
    List<ClearedFile> cleared = new ArrayList<>();
    for (String member : MemberFolders.members(folder.resolve("in"))) {
      exchange.clearArrived(member, Instant.MAX, cleared::add);
    }
    return cleared;
  }

  private void drop(String name, byte[] file) throws IOException {
    Files.write(folder.resolve("in/A").resolve(name), file);
  }

  @Test
  void resultsAndIssuersFilesAreWritten() throws IOException {
    drop(
        "x",
        Samples.file(
            "A",
            1,
            List.of(
                Samples.sale(1, "100"),
                Samples.sale(2, "200").set(Field.CARD, Samples.CARD_15),
                Samples.sale(3, "300").set(Field.CURRENCY, "GBP"))));
    assertThat(clear())
        .containsExactly(
            new ClearedFile(
                "A", 1, 2, new TreeMap<>(Map.of("currency_not_cleared", 1L)), "", false));
    assertThat(folder.resolve("in/A")).isEmptyDirectory();
    assertThat(folder.resolve("out/A/A-1.result")).content().contains("\nT|2|1|");
    FileSummary ofIssuer = Samples.firstPass(Files.newInputStream(folder.resolve("out/B/A-1.tcf")));
    assertThat(ofIssuer.records()).isEqualTo(1);
    assertThat(folder.resolve("out/C/A-1.tcf")).content().contains("|tok:378282:");
  }

  @Test
  void bothPartiesLearnOfARefundDuringADisputeAlsoOnceThatHasEnded() throws IOException {
    Clearer.load(ledger, Map.of(TableName.REASONS, Disputes.REASONS));
    drop("x", Samples.file("A", 1, List.of(Samples.sale(1, "1000"))));
    clear();
    Clearer.clear(
        ledger, Disputes.file("B", 1, "", List.of(Disputes.record("1 c chargeback 900"))));
    RecordDraft refund =
        Samples.sale(3, "400").set(Field.KIND, "refund").set(Field.ORIGINAL_ARN, Disputes.arn(1));

    for (int run = 1; run <= 2; run++) {
      drop("x", Samples.file("A", 2, List.of(refund)));
      clear();
      Clearer.clear(
          ledger, Disputes.file("B", 2, "", List.of(Disputes.record("1 c acceptance 900"))));

      for (String party : List.of("A", "B")) {
        Path marks = folder.resolve("out").resolve(party).resolve("A-2.refunded.csv");
        assertThat(marks)
            .hasContent(
                "arn,case,chargeback,refunded,currency\n" + Disputes.arn(1) + ",c,900,400,EUR");
        Files.delete(marks);
      }
    }
  }

  @Test
  void bothPartiesLearnThatAChargedBackSaleWasRefunded() throws IOException {
    Clearer.load(ledger, Map.of(TableName.REASONS, Disputes.REASONS));
    RecordDraft refund =
        Samples.sale(3, "400").set(Field.KIND, "refund").set(Field.ORIGINAL_ARN, Disputes.arn(1));
    drop(
        "x",
        Samples.file("A", 1, List.of(Samples.sale(1, "1000"), Samples.sale(2, "1000"), refund)));
    clear();
    List<String> records =
        List.of(Disputes.record("1 c chargeback 900"), Disputes.record("2 d chargeback 900"));

    for (int run = 1; run <= 2; run++) {
      Files.createDirectories(folder.resolve("in/B"));
      Files.write(folder.resolve("in/B/x"), Disputes.file("B", 1, "", records));
      clear();

      for (String party : List.of("A", "B")) {
        Path marks = folder.resolve("out").resolve(party).resolve("B-1.refunded.csv");
        assertThat(marks)
            .hasContent(
                "arn,case,chargeback,refunded,currency\n" + Disputes.arn(1) + ",c,900,400,EUR");
        Files.delete(marks);
      }
    }
  }

  @Test
  void theIssuerLearnsOfAChargebackThatItsFullCardCouldNotTake() throws IOException {
    try (Issuing issuing = new Issuing()) {
      Clearer.load(issuing.ledger, Map.of(TableName.REASONS, Disputes.REASONS));
      issuing.play("present 1 1200 -> unmatched; present 2 1200 -> unmatched");
      CardAccounts card = new CardAccounts(issuing.token, "B", "EUR");
      // Leaves room for the first chargeback only.
      long filling = Long.MAX_VALUE - 9_000 - 500;
      issuing
          .ledger
          .submit(RecordRows.ofDispute("dispute/0/fill/card", card, filling, new Ids()))
          .join();
      List<String> records =
          List.of(Disputes.record("1 c chargeback 400"), Disputes.record("2 d chargeback 700"));

      for (int run = 1; run <= 2; run++) {
        Files.createDirectories(folder.resolve("in/B"));
        Files.write(folder.resolve("in/B/x"), Disputes.file("B", 1, "", records));
        assertThat(clear(issuing.ledger)).extracting(ClearedFile::accepted).containsExactly(2L);

        Path matches = folder.resolve("out/B/B-1.matches.csv");
        assertThat(Files.readAllLines(matches).stream().skip(1))
            .containsExactly(Disputes.arn(2) + ",chargeback,,700,EUR,unbooked,,,");
        Files.delete(matches);
      }
    }
  }

  @Test
  void filesAreClearedInTheirSequenceWhateverTheirNames() throws IOException {
    drop("1", Samples.file("A", 2, List.of(Samples.sale(2, "100"))));
    drop("2", Samples.file("A", 1, List.of(Samples.sale(1, "100"))));
    assertThat(clear()).extracting(ClearedFile::sequence).containsExactly(1, 2);
  }

  @Test
  void whatMayStillArriveIsWaitedFor() throws IOException {
    byte[] file = Samples.file("A", 1, List.of(Samples.sale(1, "100")));
    drop("x", Arrays.copyOf(file, 100));
    assertThat(clear()).isEmpty();
    assertThat(folder.resolve("in/A/x")).exists();
    now = now.plus(Exchange.ARRIVAL_MAX).plusSeconds(1);
    assertThat(clear()).extracting(ClearedFile::refused).containsExactly("file_trailer_missing");
    assertThat(folder.resolve("out/A/A-1.refused")).content().startsWith("file_trailer_missing: ");
    assertThat(folder.resolve("in/A/x")).doesNotExist();
  }

  @ParameterizedTest(name = "the first {0} bytes wait")
  @ValueSource(ints = {0, 1, 12, 40, 300, -70, -20, -1})
  void aFileThatIsBeingWrittenIsLeftAlone(int bytes) throws IOException {
    byte[] file = Samples.file("A", 1, List.of(Samples.sale(1, "100")));
    drop("x", Arrays.copyOf(file, bytes < 0 ? file.length + bytes : bytes));
    assertThat(clear()).extracting(ClearedFile::refused).isSubsetOf("");
    drop("x", file);
    clear();
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-100 + 5);
    assertThat(folder.resolve("out/A")).isDirectoryNotContaining("glob:**.refused");
  }

  @Test
  void aFileWaitsWhileTheOneBeforeItIsBeingWritten() throws IOException {
    byte[] first = Samples.file("A", 1, List.of(Samples.sale(1, "100")));
    drop("2", Samples.file("A", 2, List.of(Samples.sale(2, "100"))));
    now = now.plus(Exchange.ARRIVAL_MAX).plusSeconds(1);
    drop("1", Arrays.copyOf(first, 200));
    Files.setLastModifiedTime(folder.resolve("in/A/1"), FileTime.from(now));
    assertThat(clear()).isEmpty();
    drop("1", first);
    assertThat(clear()).extracting(ClearedFile::sequence).containsExactly(1, 2);
  }

  @Test
  void aRefusalGoesOnceTheMemberHasSentTheRightFile() throws IOException {
    byte[] right = Samples.file("A", 1, List.of(Samples.sale(1, "100")));
    byte[] wrong = right.clone();
    wrong[wrong.length - 2] ^= 1;
    drop("x", wrong);
    drop("y", "no clearing file\n".getBytes(StandardCharsets.UTF_8));
    assertThat(clear()).hasSize(2);
    assertThat(folder.resolve("out/A/A-1.refused")).exists();
    drop("x", right);
    Files.setLastModifiedTime(
        folder.resolve("in/A/x"), FileTime.from(Instant.now().plusSeconds(2)));
    assertThat(clear()).extracting(ClearedFile::refused).containsExactly("");
    assertThat(folder.resolve("out/A")).isDirectoryNotContaining("glob:**.refused");
  }

  @Test
  void manyFilesOfOneMemberDelayNoOther() throws IOException {
    Files.createDirectories(folder.resolve("in/B"));
    for (int number = 1; number <= 20; number++) {
      drop("a" + number, Samples.file("A", number, List.of(Samples.sale(number, "100"))));
    }
    Files.write(folder.resolve("in/B/b"), "no clearing file\n".getBytes(StandardCharsets.UTF_8));
    CardKeys keys = CardKeys.create(new Random(1));
    // Each call of the clock advances it by 0.3 s.
    InstantSource slow = () -> now = now.plusMillis(300);
    Exchange exchange =
        new Exchange(
            folder.resolve("in"), folder.resolve("out"), new FileClearing(ledger, keys, 2), slow);
    List<String> order = new ArrayList<>();
    new MemberTurns(exchange, slow, file -> order.add(file.member()), order::add).run();
    assertThat(order).hasSize(21);
    assertThat(order.indexOf("B")).isBetween(1, 5);
  }

  @Test
  void aFileOfAnotherMemberIsRefused() throws IOException {
    drop("x", Samples.file("B", 1, List.of(Samples.sale(1, "100"))));
    ClearedFile refused = clear().get(0);
    assertThat(refused.refused()).isEqualTo("file_of_another_member");
    // It must not be reported as A/1, which A may have sent long ago.
    assertThat(refused.sequence()).isZero();
  }

  @Test
  void foldersOfAMemberAreItsOwnMatter() throws IOException {
    drop("x", Samples.file("A", 1, List.of(Samples.sale(1, "100"))));
    Files.createDirectories(folder.resolve("in/A/archive"));
    assertThat(clear()).hasSize(1);
    assertThat(folder.resolve("in/A/archive")).isEmptyDirectory();
  }

  @Test
  void anotherFileUnderTheSameNameDoesNotDisturbTheFirst() throws IOException {
    byte[] first = Samples.file("A", 1, List.of(Samples.sale(1, "100")));
    byte[] second = Samples.file("A", 2, List.of(Samples.sale(2, "300"), Samples.sale(3, "300")));
    drop("x", first);
    Ledger sending =
        new ForwardingLedger(ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            if (rows.get(0).code() == Kind.SALE.code()) {
              try {
                drop("x", second);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            }
            return super.submit(rows);
          }
        };
    assertThat(clear(sending)).extracting(ClearedFile::accepted).containsExactly(1L);
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-100 + 5);
    assertThat(clear()).extracting(ClearedFile::accepted).containsExactly(2L);
  }

  @Test
  void aFileWhoseResultCannotBeWrittenIsClearedLater() throws IOException {
    drop("x", Samples.file("A", 1, List.of(Samples.sale(1, "100"))));
    Files.writeString(folder.resolve("out"), "no folder");
    assertThatThrownBy(this::clear).hasMessageContaining("nothing counts twice");
    Files.delete(folder.resolve("out"));
    assertThat(clear()).extracting(ClearedFile::accepted).containsExactly(1L);
    assertThat(folder.resolve("in/A")).isEmptyDirectory();
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-100 + 5);
  }
}
