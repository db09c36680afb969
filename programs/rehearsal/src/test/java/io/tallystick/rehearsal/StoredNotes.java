package io.tallystick.rehearsal;

import io.tallystick.cards.scheme.event.CardEvents;
import io.tallystick.fx.app.event.FxEvents;
import io.tallystick.nostro.event.BankEvents;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.EventReader;
import io.tallystick.program.event.ProgramEvents;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.queue.settle.event.QueueEvents;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks {@link Check#NOTES_ARE_EVENTS}. */
public final class StoredNotes {
  private static final List<EventReader> READERS =
      List.of(
          ProgramEvents::read,
          BankEvents::read,
          CardEvents::read,
          FxEvents::read,
          QueueEvents::read);

  private StoredNotes() {}

  static void check(InMemoryLedger ledger) {
    Map<Integer, String> unread = unread(ledger);
    Check.NOTES_ARE_EVENTS.that(
        unread.isEmpty(), "no event prints these notes, by code: %s", unread);
  }

  /** By code, the first note that no event prints. */
  public static Map<Integer, String> unread(InMemoryLedger ledger) {
    Map<Integer, String> unread = new TreeMap<>();
    ledger.transfers(
        0,
        ledger.newestNs(),
        transfer -> {
          if (!transfer.note().isEmpty() && !isEvent(transfer)) {
            unread.putIfAbsent(transfer.code(), transfer.note());
          }
        });
    return unread;
  }

  /** The programs share some codes, so every reader that accepts the transfer must be right. */
  private static boolean isEvent(Settled transfer) {
    List<Event> events =
        READERS.stream().flatMap(reader -> reader.read(transfer).stream()).toList();
    return !events.isEmpty() && events.stream().allMatch(event -> prints(event, transfer));
  }

  private static boolean prints(Event event, Settled transfer) {
    return event.code() == transfer.code()
        && event.note().equals(transfer.note())
        && !event.text().isBlank();
  }
}
