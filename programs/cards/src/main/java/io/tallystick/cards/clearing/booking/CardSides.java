package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.KeptCards;
import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Gives the records of kept cards their {@link CardSide}, before their first chain. */
final class CardSides {
  private final Ledger ledger;
  private final KeptCards kept;

  CardSides(Ledger ledger, KeptCards kept) {
    this.ledger = ledger;
    this.kept = kept;
  }

  /** Empty unless the record is a sale that may present a hold on a kept card. */
  References references(Booking booking) {
    Presentment record = booking.record();
    boolean mayPresentHold =
        record.kind().isDebit()
            && !record.reversal()
            && booking.card().mode() != CardSide.Mode.ROUTED
            && kept.hasIssuer(booking.transfers.issuer());
    return mayPresentHold ? References.of(record.fields()) : References.NONE;
  }

  /** Finds the hold that a sale can post without a read. A renewal requires the history. */
  void findHold(Booking sale) {
    References references = references(sale);
    if (!references.isEmpty() && !sale.record().hasMore()) {
      CardAccounts card = namedCard(sale);
      kept.hold(references.networkId(), card, sale.transfers.acquirer())
          .ifPresent(hold -> sale.moveCardTo(new CardSide.KnownHold(card, references, hold)));
    }
  }

  /** Finds the kept cards of the records that have neither a known hold nor a route. */
  void findCards(List<Booking> bookings) {
    List<Booking> unknown =
        bookings.stream().filter(one -> one.card() instanceof CardSide.AtIssuer).toList();
    Function<CardAccounts, KeptCards.Place> places =
        kept.find(unknown.stream().map(CardSides::namedCard).toList());
    for (Booking one : unknown) {
      switch (places.apply(namedCard(one))) {
        case ON_LEDGER -> one.moveCardTo(onLedger(one));
        case IN_OTHER_ACCOUNTS -> one.moveCardTo(new CardSide.NoRows(/* isRefused= */ false));
        case AT_ISSUER -> {}
      }
    }
  }

  private CardSide onLedger(Booking booking) {
    References references = references(booking);
    return references.isEmpty()
        ? new CardSide.Unmatched(namedCard(booking))
        : new CardSide.SoughtHold(namedCard(booking), references);
  }

  /** Follows {@link #findCards}. A reversal concerns its original's card, whichever it names. */
  void findReversedCards(List<Booking> bookings) {
    Ids ids = new Ids();
    List<Booking> reversals =
        bookings.stream()
            .filter(one -> one.record().reversal() && kept.hasIssuer(one.transfers.issuer()))
            .toList();
    Map<Booking, Settled> originals =
        Lookups.settled(ledger, reversals, one -> RecordRows.originalId(one.record(), ids));
    for (Booking one : reversals) {
      if (originals.containsKey(one)) {
        one.moveCardTo(new CardSide.Unmatched(CardAccounts.of(originals.get(one).movement())));
      } else if (one.card().mode() == CardSide.Mode.KEPT) {
        one.moveCardTo(new CardSide.NoRows(/* isRefused= */ false));
      }
    }
  }

  private static CardAccounts namedCard(Booking booking) {
    Presentment record = booking.record();
    return new CardAccounts(record.card().token(), booking.transfers.issuer(), record.currency());
  }
}
