package io.tallystick.fx.club.defaults.book;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.club.event.defaults.DefaultEvents;
import io.tallystick.program.event.Event;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefaultBookTest {
  /** Released desks stored these texts, and the ids of their transfers follow from them. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "held 2026-11-12",
        "short D 2026-11-12",
        "overdue D",
        "suspended D",
        "orders D 2",
        "claim D HKD A 5400 100 20",
        "due A HKD 2026-11-13 5400",
        "allotted A HKD 360",
        "own P HKD 500",
        "withdrawn P HKD 100",
        "counted HKD 1794441600000000000",
        "suspend D as order 1",
        "reinstate D as order 4, reference r 1",
        "share-loss D HKD 54.00 as order 2",
        "write-off D HKD 54.00 as order 3",
        "write-off D HKD 54.00 leaving JPY 500 leaving SGD 5.00 to D as order 3",
        "cover D HKD 50.00 from P for SGD 10.00 at SGD/HKD 5, reference c-1"
      })
  void aNoteIsWrittenAsItWasRead(String note) {
    DefaultBook book = new DefaultBook();
    book.take(DefaultEvents.parse(note));
    assertThat(book.events()).extracting(Event::note).containsExactly(note);
  }
}
