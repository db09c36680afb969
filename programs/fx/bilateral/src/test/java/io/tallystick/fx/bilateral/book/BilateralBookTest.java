package io.tallystick.fx.bilateral.book;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class BilateralBookTest {
  /** Snapshots are copied to the ledger, where later releases read them. */
  @Test
  void theLinesOfAReleasedSnapshotAreReadAndWrittenTheSame() throws IOException {
    try (InputStream in = getClass().getResourceAsStream("/bilateral-snapshot-0.7.txt")) {
      List<String> lines = new String(in.readAllBytes(), UTF_8).lines().toList();
      BilateralBook book = new BilateralBook();
      lines.forEach(book::restore);
      assertThat(book.lines()).containsExactlyElementsOf(lines);
    }
  }
}
