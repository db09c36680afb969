package io.tallystick.queue.settle.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.event.StoredEvents;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import io.tallystick.queue.settle.chain.QueueCode;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class QueueEventsTest {

  @TestFactory
  Stream<DynamicTest> storedSamples() throws IOException {
    return StoredEvents.tests(
        "/queue-events.tsv", QueueEvents::read, "io.tallystick.queue.settle.event");
  }

  @Test
  void aTableOfTheDeskIsNoPaymentAlthoughItHasTheSameCode() {
    Posting table =
        Posting.of(Id.ZERO, QueueCode.STEP, new Movement("turn", "any", 125_000, "EUR"))
            .with("member,name");

    assertThat(QueueEvents.read(table)).isEmpty();
  }
}
