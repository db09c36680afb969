package io.tallystick.cards.scheme.card;

import static io.tallystick.program.projection.SnapshotRoundTrip.assertEqualsReplay;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.link.Issuing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CardSnapshotsTest {
  private static final long HEAP_OF_ONE_HOLD_BYTES = 400;

  @TempDir Path folder;

  @Test
  void theCardsOfASnapshotEqualAReplay() {
    try (Issuing issuing = new Issuing()) {
      KnownCards cards = assertEqualsReplay(issuing.ledger, folder, KnownCards::of);

      assertThat(cards.find(issuing.token)).isPresent();
    }
  }

  @Test
  void theHoldsOfASnapshotEqualAReplayAndASmallerHeapTakesOnlyThoseThatFit() throws IOException {
    try (Issuing issuing = new Issuing()) {
      issuing.play("a 0100 10 -> 00; b 0100 20 -> 00");

      PostableHolds all =
          assertEqualsReplay(
              issuing.ledger,
              folder,
              ledger -> PostableHolds.of(ledger, 2 * HEAP_OF_ONE_HOLD_BYTES));
      issuing.ledger.keepSnapshotsIn(folder);
      PostableHolds some = PostableHolds.of(issuing.ledger, HEAP_OF_ONE_HOLD_BYTES).catchUp();

      assertThat(found(issuing, all)).isEqualTo(2);
      assertThat(found(issuing, some)).isOne();
    }
  }

  private static long found(Issuing issuing, PostableHolds holds) {
    CardAccounts card = new CardAccounts(issuing.token, "B", "EUR");
    return Stream.of("a", "b")
        .map(name -> Long.parseLong(issuing.networkId(name)))
        .flatMap(networkId -> holds.find(networkId, card, "A").stream())
        .count();
  }
}
