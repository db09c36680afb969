package io.tallystick.fx.bilateral.event;

import io.tallystick.base.Checks;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.TransferRow;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints and parses the notes of {@link BilateralEvent}s. */
public final class BilateralEvents {
  /** By the word that begins the note. */
  private static final Map<String, Class<? extends BilateralEvent>> KINDS =
      Map.ofEntries(
          Map.entry("fixed", FixingEvent.Made.class),
          Map.entry("trades", FixingEvent.TradesListed.class),
          Map.entry("agreed", FixingEvent.Agreed.class),
          Map.entry("voided", FixingEvent.Voided.class),
          Map.entry("replaced", FixingEvent.Replaced.class),
          Map.entry("terms-stated", TermsEvent.Stated.class),
          Map.entry("terms-accepted", TermsEvent.Accepted.class),
          Map.entry("routed", TermsEvent.Routed.class),
          Map.entry("retired", FixingEvent.Retired.class),
          Map.entry("advised", AdviceEvent.Received.class),
          Map.entry("advice-cancelled", AdviceEvent.Cancelled.class),
          Map.entry("ordered", PaymentEvent.Ordered.class),
          Map.entry("refunded", PaymentEvent.Refunded.class),
          Map.entry("stopped", PaymentEvent.Stopped.class),
          Map.entry("renewed", PaymentEvent.Renewed.class),
          Map.entry("released", PaymentEvent.Released.class),
          Map.entry("payables-released", CounterpartyEvent.Released.class),
          Map.entry("payments-stopped", CounterpartyEvent.Stopped.class),
          Map.entry("payments-resumed", CounterpartyEvent.Resumed.class),
          Map.entry("run-listed", RunEvent.Listed.class),
          Map.entry("run-lapsed", RunEvent.Lapsed.class),
          Map.entry("run-approved", RunEvent.Approved.class),
          Map.entry("set-off", PaymentEvent.SetOff.class),
          Map.entry("written-off", PaymentEvent.WrittenOff.class),
          Map.entry("receipt", ReceiptEvent.Booked.class),
          Map.entry("receipt-undone", ReceiptEvent.Undone.class),
          Map.entry("receipt-applied", ReceiptEvent.Applied.class),
          Map.entry("receipt-claimed", ReceiptEvent.Claimed.class),
          Map.entry("receipt-repaid", ReceiptEvent.Repaid.class),
          Map.entry("receipt-written-off", ReceiptEvent.WrittenOff.class),
          Map.entry("messages-due", MessagesEvent.Begun.class),
          Map.entry("messages-written", MessagesEvent.Written.class),
          Map.entry("affirmed", TradeAffirmed.class));

  private static final Map<Class<?>, String> WORDS =
      KINDS.entrySet().stream()
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getValue, Map.Entry::getKey));

  private BilateralEvents() {}

  static String note(BilateralEvent event) {
    return WORDS.get(event.getClass()) + ' ' + StoredJson.write(event);
  }

  /**
   * The event of a transfer. Approvers sign the digest in {@code user_data_128} but no note, so a
   * note with another digest is no event. Neither is a row that only takes an id.
   */
  public static Optional<BilateralEvent> read(TransferRow row) {
    String note = row.note();
    if (row.code() != Code.BILATERAL
        || note.isEmpty()
        || !row.data().data128().equals(new Ids().digest(note))) {
      return Optional.empty();
    }
    return Optional.of(parse(note));
  }

  public static BilateralEvent parse(String note) {
    int space = note.indexOf(' ');
    Class<? extends BilateralEvent> kind = KINDS.get(note.substring(0, space));
    Checks.that(kind != null, "this release knows every event of the desk");
    return StoredJson.read(note.substring(space + 1), kind);
  }
}
