package io.tallystick.program.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class PageReaderTest {
  private final Queue<Runnable> readings = new ArrayDeque<>();
  private final PageReader reader = new PageReader(List.of(), readings::add, () -> true);
  private final ConsolePage page =
      new ConsolePage(
          "files",
          "Files",
          address -> new PageContent("Files", new PageClock(Instant.EPOCH, ZoneOffset.UTC)));

  /** Asks for a page that is not ready. The interrupt ends the wait, but not the reading. */
  private void assertWaits(int file) {
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> reader.read(page, Address.parse("files/" + file)))
          .isInstanceOf(InterruptedException.class);
    } finally {
      Thread.interrupted();
    }
  }

  @Test
  void onlyANewAddressBeyondThoseThatMayWaitIsRefusedAtOnce() {
    int beyond = PageReader.ADDRESSES_MAX;
    for (int file = 0; file < beyond; file++) {
      assertWaits(file);
    }

    assertThatThrownBy(() -> reader.read(page, Address.parse("files/" + beyond)))
        .hasMessage("Too many pages are waiting for the ledger.")
        .isInstanceOfSatisfying(
            TallystickException.class,
            refusal -> assertThat(refusal.kind()).isEqualTo(ErrorKind.UNAVAILABLE));
    assertWaits(0);
    assertThat(readings).as("one reading for each address").hasSize(PageReader.ADDRESSES_MAX);

    readings.remove().run();
    assertWaits(beyond);
  }
}
