package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.remote.RemoteLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node counts the sender's key among the bytes of a body's notes. */
@Tag("ci")
class FullBodyTest {
  private final KeyedIds ids = new KeyedIds("test:");

  @Test
  void aSignedBodyThatIsFullToTheLastByteSettles(@TempDir Path folder) throws IOException {
    Body body = new Body();
    for (int bytes = Posting.NOTE_BYTES_MAX; bytes > 0; bytes--) {
      boolean fits = true;
      while (fits) {
        fits = body.add(List.of(row(body.rows().size(), bytes)));
      }
    }
    try (SignedDesk node = SignedDesk.start(folder);
        LedgerClient client = node.client(node.anna)) {
      RemoteLedger ledger = new RemoteLedger(client, Code::isOurs);
      ledger.open(SharedAccounts.anchors());
      assertThat(ledger.submit(body.rows()).join())
          .hasSizeGreaterThan(1_000)
          .allMatch(RowResult::isCreated);
    }
  }

  private Posting row(int number, int noteBytes) {
    return Posting.of(
            ids.of("row/" + number),
            Codes.SNAPSHOT_ANCHOR,
            Ops.none(SharedAccounts.ANCHOR, SharedAccounts.ANCHORED))
        .with("n".repeat(noteBytes));
  }
}
