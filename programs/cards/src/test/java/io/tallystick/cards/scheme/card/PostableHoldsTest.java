package io.tallystick.cards.scheme.card;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.link.Issuing;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PostableHoldsTest {
  @Test
  void holdsBeyondAThirdOfTheHeapAreLeftOut() throws IOException {
    try (Issuing issuing = new Issuing()) {
      issuing.play(
          "a 0100 1 -> 00; b 0100 1 -> 00; c 0100 1 -> 00; r 0400 1 of=a -> 00; d 0100 1 -> 00");
      PostableHolds holds = PostableHolds.of(issuing.ledger, 800).catchUp();
      CardAccounts card = new CardAccounts(issuing.token, "B", "EUR");

      assertThat(List.of("a", "b", "c", "d"))
          .filteredOn(
              name -> holds.find(Long.parseLong(issuing.networkId(name)), card, "A").isPresent())
          .containsExactly("b", "d");
    }
  }
}
