package io.tallystick.cards.app.demo;

import io.tallystick.cards.app.demo.DemoNetwork.Bank;
import io.tallystick.cards.app.mailbox.ClearedFile;
import io.tallystick.cards.app.mailbox.Exchange;
import io.tallystick.cards.clearing.booking.FileClearing;
import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/** The folder into which the demonstration's members put their files. */
final class DemoInbox {
  private final Ledger ledger;
  private final Path in;
  private final Exchange exchange;

  DemoInbox(Ledger ledger, DemoRun.Place place, InstantSource clock) {
    this.ledger = ledger;
    this.in = place.folder().resolve("in");
    FileClearing clearing = new FileClearing(ledger, place.keys(), place.bodiesInFlight());
    this.exchange = new Exchange(in, place.out(), clearing, clock);
  }

  int nextSequence(Bank bank) {

    List<Settled> taken = ledger.find(Query.of(Code.FILE_TAKEN));
    return 1
        + (int)
            taken.stream().filter(one -> FileAccepted.of(one).member().equals(bank.code())).count();
  }

  Path file(Bank bank, int sequence) throws IOException {
    return Files.createDirectories(in.resolve(bank.code())).resolve(sequence + ".tcf");
  }

  /** Clears a file and deletes it. */
  ClearedFile clear(Path file) throws IOException {
    ClearedFile cleared = exchange.clear(file);
    Files.delete(file);
    return cleared;
  }
}
