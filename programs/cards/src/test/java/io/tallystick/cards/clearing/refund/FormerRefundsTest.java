package io.tallystick.cards.clearing.refund;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.booking.FileClearing;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.RecordRules;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.file.SecondPass;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Refunds as 77c28c75 booked them: two linked transfers each, without any limit or total. */
class FormerRefundsTest {
  private final Refunds scheme = new Refunds();
  private final Ids ids = new Ids();

  private byte[] clearAsReleased(String records) throws IOException {
    byte[] file = scheme.file("A", records);
    FileClearing clearing = new FileClearing(scheme.ledger, Clearer.KEYS, 1);
    TakenFile taken = clearing.take(clearing.check(() -> Samples.stream(file)));
    RecordRules rules =
        new RecordRules(new CardTokens(Clearer.KEYS, first -> "B"), Samples.BINS, taken.taken());
    for (SecondPass.Part part : List.of(SecondPass.Part.PRESENTMENTS, SecondPass.Part.REVERSALS)) {
      try (SecondPass pass = new SecondPass(Samples.stream(file), rules, part)) {
        for (Judged next : pass.next(Integer.MAX_VALUE)) {
          assertThat(scheme.ledger.submit(rows((Presentment) next, taken)).join())
              .allMatch(RowResult::isCreated);
        }
      }
    }
    return file;
  }

  private List<Posting> rows(Presentment record, TakenFile file) {
    String key = "p/" + record.arn() + (record.reversal() ? "/first-reversal/0/" : "/first/0/");
    boolean isSale = record.kind().isDebit();
    Movement refund = new Movement("pos:A:EUR", "pos:B:EUR", record.amount(), "EUR");
    Movement amount = isSale ? refund.back() : refund;
    Movement fee = new Movement("pos:B:EUR", "pos:A:EUR", record.amount() / 100, "EUR");
    UserData data = new UserData(file.id(), (long) file.sequence() << 32 | record.line(), 0);
    return List.of(
        new Posting(
            ids.of(key + 0),
            isSale ? 610 : 613,
            record.reversal() ? amount.back() : amount,
            true,
            data,
            record.note()),
        new Posting(ids.of(key + 1), 620, record.reversal() ? fee.back() : fee, false, data, ""));
  }

  @Test
  void theirFilesAreStillAcceptedAndMoveNothing() throws IOException {
    scheme.stopAt(0);
    scheme.clear("sale 1 1000");
    byte[] refunds = clearAsReleased("refund 2 99900000 of=1 + refund 3 500");
    assertThat(Refunds.codes(Clearer.clear(scheme.ledger, refunds))).containsExactly("ok", "ok");
    scheme.ledger.pass(Duration.ofDays(40));
    byte[] late = clearAsReleased("refund 3 500 reversed");
    long position = scheme.position("A");
    int transfers = scheme.ledger.size();

    assertThat(Refunds.codes(Clearer.clear(scheme.ledger, late))).containsExactly("ok");
    assertThat(Refunds.codes(Clearer.clear(scheme.ledger, refunds))).containsExactly("ok", "ok");

    assertThat(scheme.position("A")).isEqualTo(position);
    assertThat(scheme.ledger.size()).as("only the file's end is new").isEqualTo(transfers + 1);
  }

  @Test
  void soAreRefundsToAnotherCardAndReversalsOfRefundedSales() throws IOException {
    scheme.stopAt(0);
    byte[] file =
        clearAsReleased(
            "sale 1 1000 + refund 2 1000 of=1 card=4111110000000013 + sale 1 1000 reversed");

    assertThat(Refunds.codes(Clearer.clear(scheme.ledger, file))).containsExactly("ok", "ok", "ok");
    assertThat(scheme.position("A")).isEqualTo(-990);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void theyCountOnceTowardsTheirSaleDespiteACrash(int requestsBeforeCrash) throws IOException {
    scheme.clear("sale 1 1000");
    Clearer.clear(
        scheme.ledger,
        clearAsReleased("refund 2 600 of=1 + refund 3 300 of=1 + refund 3 300 reversed"));
    byte[] file = scheme.file("A", "refund 4 401 of=1 + refund 5 400 of=1");
    scheme.ledger.loseAnswerAfter(requestsBeforeCrash);
    assertThatThrownBy(() -> Clearer.clear(scheme.ledger, file))
        .isInstanceOf(InMemoryLedger.AnswerLostException.class);

    assertThat(Refunds.codes(Clearer.clear(scheme.ledger, file)))
        .containsExactly("amount_exceeds_original", "ok");
  }
}
