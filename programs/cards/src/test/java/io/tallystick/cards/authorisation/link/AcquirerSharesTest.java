package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.AcquirerShares;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.HoldRoom;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ledger has 20 places for holds. A acquires, and so does C with the BIN 378282. */
class AcquirerSharesTest {
  private final Issuing scheme = new Issuing();
  private int names;

  @BeforeEach
  void limitHolds() {
    scheme.ledger.limitHolds(20);
    refresh();
  }

  @AfterEach
  void close() {
    scheme.close();
  }

  private void refresh() {
    scheme.directory.shares().refresh(OptionalLong.empty());
  }

  /** Plays new messages of A, named a1, a2 and so on. */
  private void play(int count, String message) throws IOException {
    for (int sent = 0; sent < count; sent++) {
      scheme.play("a" + ++names + ' ' + message);
    }
  }

  private long openHolds() {
    return scheme.ledger.holdRoom().orElseThrow().open();
  }

  /** How many further holds a new acceptor would allow an acquirer. */
  private long placesOf(String acquirer, OptionalLong holdsMax) {
    AcquirerShares restarted = new AcquirerShares(scheme.ledger, (code, text) -> {});
    restarted.refresh(holdsMax);
    return IntStream.range(0, 100).takeWhile(any -> restarted.take(acquirer, false)).count();
  }

  @Test
  void advicesForAnEmptyCardLeavePlacesForOthers() throws IOException {
    play(1, "0100 8999 -> 00");
    scheme.play("c1 0100 1 32=378282 -> 00");
    play(12, "0120 1 38=AAAAAA -> 00");
    scheme.play("alarm holds_share_near");
    assertThat(scheme.alarms).isEmpty();

    play(20, "0120 1 38=AAAAAA -> 00");

    assertThat(openHolds()).as("three quarters of the 19 places beside C's").isEqualTo(1 + 14);
    scheme.play("alarm holds_share_reached; fund 100; x 0100 1 -> 91; c2 0100 1 32=378282 -> 00");
    assertThat(scheme.alarms).isEmpty();
  }

  @Test
  void anAcquirerAtItsShareCanStillRepeatRaiseAndEndItsHolds() throws IOException {
    play(15, "0100 10 -> 00");
    scheme.play(
        """
        x 0100 10 -> 91; a1 0101 10 -> 00; i 0100 5 raises=a2 -> 00
        a3 0120 7 code=a3 -> 00; card 9000 152 0; r 0400 10 of=a4 -> 00
        """);
    refresh();
    scheme.play("y 0100 10 -> 00; z 0100 10 -> 91");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # after ten holds of A                                    | A's places | C's places
      card 9000 100 0                                           | 5          | 7
      r 0400 10 of=a1 -> 00                                     | 6          | 8
      present 1 10 id=a1 -> matched                             | 6          | 8
      present 1 4 id=a1 more -> matched                         | 5          | 7
      i 0100 5 raises=a1 -> 00                                  | 5          | 7
      i 0100 5 raises=a1 -> 00; present 1 15 id=a1 -> matched   | 6          | 8
      pass P6D; c 0100 10 32=378282 -> 00                       | 4          | 6
      h 0100 1 18=7011 -> 00; pass P8D                          | 14         | 14
      x 0100 99999 -> 51                                        | 5          | 7
      """)
  void aNewAcceptorCountsTheOpenHolds(String script, long ofA, long ofC) throws IOException {
    play(10, "0100 10 -> 00");
    scheme.play(script);

    assertThat(placesOf("A", OptionalLong.of(20))).isEqualTo(ofA);
    assertThat(placesOf("C", OptionalLong.of(20))).isEqualTo(ofC);
  }

  @Test
  void aSnapshotKeepsTheCounts(@TempDir Path folder) throws IOException {
    scheme.ledger.limitHolds(280);
    scheme.ledger.keepSnapshotsIn(folder);
    refresh();
    play(200, "0100 1 -> 00");
    assertThat(placesOf("A", OptionalLong.empty())).isEqualTo(10);
    assertThat(folder).isNotEmptyDirectory();

    scheme.play("r 0400 1 of=a1 -> 00");

    assertThat(placesOf("A", OptionalLong.empty())).isEqualTo(11);
  }

  @Test
  void theOnlyAcquirerHasAllPlaces() throws IOException {
    scheme.play("table LINKS A,,");
    play(20, "0100 1 -> 00");
    scheme.play("alarm holds_share_near; x 0100 1 -> 91; alarm holds_share_reached");
  }

  @Test
  void anUnknownLimitIsReportedOnce() {
    Ledger gateway =
        new ForwardingLedger(scheme.ledger) {
          @Override
          public Optional<HoldRoom> holdRoom() {
            return Optional.empty();
          }
        };
    AcquirerShares shares = new AcquirerShares(gateway, scheme);

    shares.refresh(OptionalLong.empty());
    shares.refresh(OptionalLong.empty());

    assertThat(scheme.alarms).singleElement().asString().contains("--holds-max");
  }
}
