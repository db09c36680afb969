package io.tallystick.program.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbered transfers are found by their ids, however many there are. */
class NumberedTransfersTest {
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(transfer -> true);
  private final KeyedIds ids = new KeyedIds("test:");
  private int questions;

  private final Ledger counting =
      new ForwardingLedger(ledger) {
        @Override
        public Optional<Settled> find(Id id) {
          questions++;
          return super.find(id);
        }
      };

  private void settle(int from, int to) {
    for (int number = from; number <= to; number++) {
      Posting mark = Posting.of(ids.of("mark/" + number), 700, Ops.none("mark", "marked"));
      assertThat(ledger.submit(List.of(mark)).join().get(0).isCreated()).isTrue();
    }
  }

  private NumberedTransfers marks() {
    return new NumberedTransfers(counting, number -> ids.of("mark/" + number));
  }

  private void open() {
    ledger.open(
        List.of(
            new AccountDraft("mark", Ops.LEDGER, 700, Set.of()),
            new AccountDraft("marked", Ops.LEDGER, 700, Set.of())));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 7, 8, 100, 1_000})
  void theLastOneIsFoundWithFewQuestions(int count) {
    open();
    settle(1, count);
    NumberedTransfers marks = marks();
    assertThat(marks.last().number()).isEqualTo(count);
    assertThat(questions).isLessThanOrEqualTo(20);
    questions = 0;
    settle(count + 1, count + 1);
    assertThat(marks.last().number()).isEqualTo(count + 1);
    assertThat(questions).isLessThanOrEqualTo(3);
  }

  @Test
  void theLastOneAtATime() {
    open();
    settle(1, 100);
    NumberedTransfers marks = marks();
    for (int number : new int[] {100, 1, 50, 99}) {
      long timestampNs = marks.find(number).orElseThrow().timestampNs();
      assertThat(marks.lastAt(timestampNs).number()).isEqualTo(number);
      assertThat(marks.lastAt(timestampNs - 1).number()).isEqualTo(number - 1);
      assertThat(marks().lastAt(timestampNs).number()).isEqualTo(number);
    }
    assertThat(marks.find(101)).isEmpty();
  }
}
