package io.tallystick.e2e.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.event.CardEvents;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferQuery;
import io.tallystick.fx.app.event.FxEvents;
import io.tallystick.nostro.event.BankEvents;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.EventReader;
import io.tallystick.program.event.ProgramEvents;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.queue.settle.event.QueueEvents;
import io.tallystick.system.TestNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks the programs' events against the notes that a release has stored. */
final class StoredNotes {
  private static final EventReader EVENTS =
      EventReader.anyOf(
          CardEvents::read,
          FxEvents::read,
          QueueEvents::read,
          BankEvents::read,
          ProgramEvents::read);

  private StoredNotes() {}

  /** Every note with a program's code is an event that prints the same note, and has a text. */
  static void arePrintedBack(TestNode node) {
    try (LedgerClient client = LedgerClient.connect(ClientOptions.of(node.url()))) {
      List<TransferRow> rows =
          client
              .transfers(TransferQuery.ALL)
              .map(SettledTransfer::transfer)
              .filter(transfer -> Codes.isOfPrograms(transfer.code()) && !transfer.note().isEmpty())
              .map(StoredNotes::row)
              .toList();
      Map<Integer, String> firstFaultByCode = new TreeMap<>();
      for (TransferRow row : rows) {
        Optional<Event> event = EventReader.tolerant(EVENTS).read(row);
        if (event.isEmpty() || event.get().code() != row.code() || event.get().text().isBlank()) {
          firstFaultByCode.putIfAbsent(row.code(), row.note());
        }
      }
      assertThat(rows).isNotEmpty();
      assertThat(firstFaultByCode).isEmpty();
    }
  }

  private static TransferRow row(Transfer transfer) {
    Movement movement =
        new Movement(
            transfer.debitAccount(),
            transfer.creditAccount(),
            transfer.amount(),
            transfer.ledger());
    return new Settled(
        PublicId.NONE, transfer.code(), movement, transfer.userData(), transfer.note(), 0);
  }
}
