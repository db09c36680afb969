package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.cards.settlement.closing.WindowRound;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ShownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pages keep recent files and windows, and read an older one when it is asked for. */
@Tag("ci")
final class OldDaysOnPagesTest {
  @TempDir Path folder;

  private record History(List<ConsolePage> pages, long snapshotBytes) {
    String page(String link) {
      return ShownPage.text(pages, link);
    }
  }

  /** A file and a settled window every fifth day. */
  private History history(int windows) throws IOException {
    Path own = Files.createDirectory(folder.resolve("of-" + windows));
    Scheme scheme = new Scheme(own, "", "EUR,1,14:00,no");
    scheme.payIn("B", 1_000_000, "funds");
    WindowClosing closing = new WindowClosing(scheme.ledger);
    for (int window = 1; window <= windows; window++) {

      scheme.sell("A", "B", 100);
      closing.close("anna");
      scheme.ledger.pass(Duration.ofDays(5));
      new WindowRound(scheme.ledger, closing).advance(scheme.clock.instant());
    }
    scheme.ledger.keepSnapshotsIn(own.resolve("snapshots"));
    List<ConsolePage> pages =
        new CardsPages(scheme.ledger, new CardBank(), own, scheme.clock).all();
    ShownPage.text(pages, "files");
    try (Stream<Path> files = Files.list(own.resolve("snapshots"))) {
      return new History(pages, files.mapToLong(file -> file.toFile().length()).sum());
    }
  }

  @Test
  void aLongerHistoryKeepsNoMoreAndLosesNothing() throws IOException {
    History shorter = history(101);
    History longer = history(300);

    assertThat(longer.snapshotBytes()).isPositive().isLessThan(shorter.snapshotBytes() * 102 / 100);
    assertThat(longer.page("files")).contains("A/300|", "A/292|").doesNotContain("A/290|");
    assertThat(longer.page("files/A/7")).contains("Cleared");
    assertThat(longer.page("windows/7")).contains("[Settled]", "A/7|").doesNotContain("A/8|");
    assertThat(longer.page("windows/301")).contains("[Open]");
    assertThat(longer.page("search?q=a/7")).contains("A/7|");
    assertThat(longer.page("search?q=window+7")).contains("Settled");
  }
}
