package io.tallystick.cards.app.demo;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoCardsTest {
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final InstantSource clock = () -> Instant.ofEpochSecond(0, ledger.newestNs());

  @Test
  void theDemonstrationFailsIfNothingIsApproved(@TempDir Path folder) throws IOException {
    DemoRun.Place place = new DemoRun.Place(folder, CardKeys.create(new Random(1)), 1);
    new DemoRun(ledger, place, clock, line -> {}).open();
    DemoCards withoutFunds = new DemoCards(ledger, place, /* isRouted= */ true, clock, line -> {});
    withoutFunds.open(1);

    assertThatThrownBy(() -> withoutFunds.authorise(5, new Random(1)))
        .hasMessageStartingWith("no purchase was approved");
  }
}
