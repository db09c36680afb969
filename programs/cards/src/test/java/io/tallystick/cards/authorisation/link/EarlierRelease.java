package io.tallystick.cards.authorisation.link;

import io.tallystick.cards.scheme.event.route.FolderReported;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.List;

/** The rows that programs of 0.7 write while they run. */
final class EarlierRelease {
  private EarlierRelease() {}

  static void reportFolder(Ledger ledger, Instant now) {
    submit(
        ledger,
        new FolderReported(new Id(1, 1))
            .posting(7, now)
            .with(new UserData(FolderReported.TAG, 0, 0)));
  }

  static void renewLease(Ledger ledger, Instant now) {
    ledger.open(SharedAccounts.anchors());
    submit(
        ledger,
        Posting.of(new Id(7, now.toEpochMilli()), 778, Ops.none("anchor", "anchored"))
            .with("held 1 scheme-a 4711 9f3a01c2 5be0d417"));
  }

  private static void submit(Ledger ledger, Posting row) {
    Answers.allSettled(ledger.submit(List.of(row)).join());
  }
}
