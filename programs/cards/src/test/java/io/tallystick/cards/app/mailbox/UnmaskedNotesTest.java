package io.tallystick.cards.app.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.booking.FileClearing;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Release 77c28c75 stored a card number before its expiry in clear. Its files book nothing again,
 * and members' files that are written now lack the number.
 */
class UnmaskedNotesTest {
  private static final String SENT = "ref 41111111111111112712";
  private static final String SHOWN = "ref 411111******11112712";
  private static final byte[] SALES =
      Samples.file(
          "A",
          1,
          List.of(
              Samples.sale(1, "10000").set(Field.TEXT, SENT),
              Samples.sale(2, "500").set(Field.TEXT, SENT),
              Samples.sale(2, "500").set(Field.TEXT, SENT).set(Field.REVERSAL, "R")));

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);

  /** Stores notes as that release did. */
  private final Ledger released =
      new ForwardingLedger(ledger) {
        @Override
        public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
          return super.submit(
              rows.stream().map(row -> row.with(row.note().replace(SHOWN, SENT))).toList());
        }
      };

  @BeforeEach
  void load() {
    Clearer.load(ledger);
    Clearer.load(
        ledger, Map.of(TableName.REASONS, "4837,chargeback,120,0,\n4837,representment,none,0,"));
  }

  private ClearedFile clear(byte[] content) throws IOException {
    Path file = Files.write(folder.resolve("file.tcf"), content);
    FileClearing clearing = new FileClearing(ledger, Clearer.KEYS, 1);
    return new Exchange(folder, folder.resolve("out"), clearing, () -> Instant.EPOCH).clear(file);
  }

  private String noteOfSale(int number, String cycle) {
    return ledger
        .find(new Ids().of("p/" + Disputes.arn(number) + '/' + cycle + "/0/0"))
        .orElseThrow()
        .note();
  }

  @Test
  void finishedFilesBookNothingAgainEvenIfBinsHasChanged() throws IOException {
    byte[] dispute = Disputes.file("B", 1, "", List.of(Disputes.record("1 c chargeback 1") + SENT));
    Clearer.clear(released, SALES);
    Clearer.clear(released, dispute);
    Clearer.load(ledger, Map.of(TableName.BINS, "541333,541333,A,,AT\n411111,411112,C,,AT"));
    int size = ledger.size();

    assertThat(clear(SALES).accepted()).isEqualTo(3);
    assertThat(clear(dispute).accepted()).isEqualTo(1);

    assertThat(ledger.size()).isEqualTo(size);
    assertThat(noteOfSale(1, "first")).endsWith(SENT);
    new Statements(ledger, folder.resolve("out")).write(new WindowClosing(ledger).close("anna"));
    for (String file : List.of("B/A-1.tcf", "A/B-1.disputes", "B/B-EUR-1.csv")) {
      assertThat(folder.resolve("out/" + file)).content().contains(SHOWN).doesNotContain(SENT);
    }
  }

  @Test
  void theRestOfAnUnfinishedFileIsMasked() throws IOException {
    ledger.loseAnswerAfter(1);
    assertThatThrownBy(() -> Clearer.clear(released, SALES))
        .isInstanceOf(InMemoryLedger.AnswerLostException.class);

    assertThat(clear(SALES).accepted()).isEqualTo(3);

    assertThat(noteOfSale(2, "first")).endsWith(SENT);
    assertThat(noteOfSale(2, "first-reversal")).endsWith(SHOWN);
    assertThat(ledger.net("pos:B:EUR")).isEqualTo(-99_75);
  }
}
