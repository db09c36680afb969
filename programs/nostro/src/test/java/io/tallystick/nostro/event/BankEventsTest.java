package io.tallystick.nostro.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.event.entry.ItemDecided;
import io.tallystick.nostro.event.order.OrderApproved;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.StoredEvents;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BankEventsTest {
  @TestFactory
  Stream<DynamicTest> everyEventKeepsItsStoredForm() throws IOException {
    return StoredEvents.tests("/nostro-events.tsv", BankEvents::read, "io.tallystick.nostro.event");
  }

  @Test
  void theDebitOfControlInAnOrdersChainIsNoOrder() {
    assertThat(OrderApproved.read(Posting.of(Id.ZERO, Codes.BANK_ORDER, Ops.approval("a"))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"MATCH, f79e", "CANCEL_PAY_IN, ''"})
  void aDecisionIsPrintedBackWhereverItsNoteWasCutOff(ItemDecided.Kind kind, String item) {
    for (int length = 160; length <= 200; length++) {
      Posting row =
          new ItemDecided(kind, item, "r".repeat(length), "anna")
              .posting(new BankIds("fx"), "1", Ops.approval("a"));

      assertThat(BankEvents.read(row).map(Event::note)).contains(row.note());
    }
  }
}
