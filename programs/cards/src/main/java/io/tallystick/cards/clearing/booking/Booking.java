package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Checks;
import io.tallystick.cards.authorisation.routed.log.RouteLogs;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.clearing.booking.BookingState.Clearable;
import io.tallystick.cards.clearing.booking.BookingState.Cleared;
import io.tallystick.cards.clearing.booking.BookingState.Open;
import io.tallystick.cards.clearing.booking.BookingState.Rejected;
import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.clearing.RecordRejected;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An accepted presentment or reversal on its way into the ledger. Only its {@link BookingState}
 * changes, and a result is final. Not thread-safe.
 */
final class Booking implements Judged {
  final RecordTransfers transfers;

  /**
   * A sale or cash withdrawal whose range or authorisation is routed. Its issuer receives a mark.
   */
  final boolean isRoutedSale;

  /** Of a routed card's refund, the network id of the request that it presents; 0 for none. */
  final OptionalLong refundId;

  private BookingState state;

  Booking(RecordTransfers transfers) {
    this(transfers, /* isRoutedSale= */ false, new CardSide.AtIssuer());
  }

  Booking(RecordTransfers transfers, boolean isRoutedSale, CardSide card) {
    this(transfers, isRoutedSale, card, OptionalLong.empty());
  }

  private Booking(
      RecordTransfers transfers, boolean isRoutedSale, CardSide card, OptionalLong refundId) {
    this.transfers = transfers;
    this.isRoutedSale = isRoutedSale;
    this.refundId = refundId;
    this.state = new Clearable(0, card);
  }

  static Booking ofRoutedRefund(RecordTransfers transfers, CardSide card, long networkId) {
    return new Booking(transfers, /* isRoutedSale= */ false, card, OptionalLong.of(networkId));
  }

  Presentment record() {
    return transfers.presentment();
  }

  @Override
  public int line() {
    return transfers.line();
  }

  BookingState state() {
    return state;
  }

  void moveTo(BookingState next) {
    Checks.that(!(state instanceof Rejected), "a rejected record stays rejected");
    if (state instanceof Cleared before) {
      Checks.that(
          next instanceof Cleared after && after.principal().equals(before.principal()),
          "a cleared record stays cleared, by the same transfer");
    }
    state = next;
  }

  void moveCardTo(CardSide card) {
    moveTo(open().withCard(card));
  }

  void reject(Rejection reason) {
    moveTo(open().rejected(reason));
  }

  boolean isOpen() {
    return state instanceof Open;
  }

  boolean isClearable() {
    return state instanceof Clearable;
  }

  Open open() {
    Checks.that(isOpen(), "the record is open");
    return (Open) state;
  }

  Clearable clearable() {
    Checks.that(isClearable(), "the record is open, without a condition");
    return (Clearable) state;
  }

  Cleared cleared() {
    Checks.that(state instanceof Cleared, "the record has cleared");
    return (Cleared) state;
  }

  /** Only an open record has one. */
  CardSide card() {
    return open().card();
  }

  /** The rejection that another run of the file has stored under the id of its line, if any. */
  Optional<Rejection> storedRejection(Settled line) {
    return RecordRejected.read(line).map(stored -> stored.rejection(line(), record().arn()));
  }

  Rejection duplicate() {
    String why =
        record().reversal()
            ? "original already reversed"
            : "another record was cleared under this ARN";
    return Rejection.of(record(), Field.ARN, ClearingError.ARN_DUPLICATE, why);
  }

  /** See {@link ChainOutcome#byAccount}. */
  Optional<Rejection> rejectionBy(ChainOutcome outcome) {
    return outcome.byAccount(line(), record().arn(), Field.CARD);
  }

  /**
   * Each record's rejection, or else its booking. One that cleared before keeps the mark that it
   * got then.
   */
  static List<Judged> results(Ledger ledger, List<Booking> bookings) {
    Ids ids = new Ids();
    List<Booking> repeats = bookings.stream().filter(Booking::mayHaveStoredNote).toList();
    Map<Booking, Settled> stored =
        Lookups.settled(
            ledger,
            repeats,
            one ->
                one.cleared().mode() == CardSide.Mode.ROUTED
                    ? RecordMatched.routedId(one.record().arn(), ids)
                    : RecordRows.id(one.record(), ids));
    List<Booking> withoutRows = repeats.stream().filter(one -> !stored.containsKey(one)).toList();
    stored.putAll(
        Lookups.settled(ledger, withoutRows, one -> RecordRows.unbookedId(one.record(), ids)));
    for (Booking one : repeats) {
      RecordMatched note =
          Optional.ofNullable(stored.get(one))
              .flatMap(RecordMatched::read)
              .orElseGet(() -> RecordMatched.unmatched(one.record()));
      one.moveTo(one.cleared().withStoredNote(note));
    }
    return bookings.stream().map(Booking::result).toList();
  }

  /** Reads again the routed authorisations that open records present. Returns whether any do. */
  static boolean readRoutes(Ledger ledger, List<Booking> open) {
    Map<Booking, RoutedSale> sales = new LinkedHashMap<>();
    for (Booking booking : open) {
      if (booking.card() instanceof RoutedSale sale) {
        sales.put(booking, sale);
      }
    }
    Map<RouteKey, RoutedAuthorisation> logs = new HashMap<>();
    new RouteLogs(ledger)
        .read(sales.values().stream().map(RoutedSale::key).distinct().toList())
        .forEach(log -> logs.put(log.key(), log));
    sales.forEach((booking, sale) -> booking.moveCardTo(sale.with(logs.get(sale.key()))));
    return !sales.isEmpty();
  }

  private boolean mayHaveStoredNote() {
    return state instanceof Cleared cleared
        && cleared.principal().isRepeat()
        && cleared.mode() != CardSide.Mode.AT_ISSUER;
  }

  private Judged result() {
    return state instanceof Rejected rejected ? rejected.rejection() : this;
  }
}
