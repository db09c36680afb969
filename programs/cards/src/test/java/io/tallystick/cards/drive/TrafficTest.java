package io.tallystick.cards.drive;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.iso.Elements;
import io.tallystick.cards.iso.MessageDraft;
import io.tallystick.cards.iso.ReceivedMessage;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TrafficTest {
  private static final TestCard CARD =
      new TestCard("4111111111111111", "EUR", YearMonth.of(2030, 12));

  /** The run's part of an RRN repeats after 16.8 hours. */
  private static final Duration RRN_PERIOD = Duration.ofMillis(36L * 36 * 36 * 36 * 36);

  @Test
  void eachPurchaseHasItsOwnRrnWheneverTheRunBegins() {
    Instant first = Instant.parse("2026-12-26T12:00:00Z");
    List<String> rrns =
        Stream.iterate(first, first.plus(RRN_PERIOD)::isAfter, at -> at.plusSeconds(60))
            .map(begun -> new Traffic(List.of(CARD), "400000", new Random(1), begun, sale -> {}))
            .flatMap(traffic -> Stream.of(rrn(traffic.next()), rrn(traffic.next())))
            .toList();

    assertThat(rrns)
        .hasSize(2 * 1_008)
        .doesNotHaveDuplicates()
        .allMatch(rrn -> rrn.matches("[0-9A-Z]{12}"));
  }

  private static String rrn(Traffic.Outgoing message) {
    byte[] frame = message.frame();
    return new ReceivedMessage(Arrays.copyOfRange(frame, MessageDraft.LENGTH_BYTES, frame.length))
        .text(Elements.RRN);
  }
}
