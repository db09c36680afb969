package io.tallystick.cards.scheme.event;

import io.tallystick.program.event.StoredEvents;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class CardEventsTest {
  @TestFactory
  Stream<DynamicTest> storedSamples() throws IOException {
    return StoredEvents.tests(
        "/card-events.tsv", CardEvents::read, "io.tallystick.cards.scheme.event");
  }
}
