package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.card.PostableHolds;
import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import java.util.List;

/**
 * The cardholder's side of an {@linkplain BookingState.Open open} record: it determines the rows
 * that follow principal and interchange. A card never stops a record, so each refusal of such a row
 * leads to a side that does without it.
 *
 * <pre>
 * KnownHold → SoughtHold → Unbooked → NoRows
 *             Unmatched  → Unbooked
 * </pre>
 */
sealed interface CardSide
    permits CardSide.AtIssuer,
        CardSide.KnownHold,
        CardSide.NoRows,
        CardSide.SoughtHold,
        CardSide.Unbooked,
        CardSide.Unmatched,
        CardSide.UnmatchedRouted,
        RoutedSale {

  /** How much the network knows of a card. No refusal changes it. */
  enum Mode {
    AT_ISSUER,
    /** Its balance is on the ledger. */
    KEPT,
    /** The record presents a routed authorisation. */
    ROUTED
  }

  default Mode mode() {
    return Mode.KEPT;
  }

  /** The record's rows unless it presents an authorisation. */
  default RecordRows unmatched(Presentment record, Ids ids) {
    return new RecordRows(RecordMatched.unmatched(record), List.of());
  }

  /** The side for the next chain, after the ledger has refused one of this side's rows. */
  default CardSide refused(Posting row, RowResult result) {
    Checks.that(false, "a record without rows on a card has none refused");
    return this;
  }

  /** The issuer keeps the card's balance. */
  record AtIssuer() implements CardSide {
    @Override
    public Mode mode() {
      return Mode.AT_ISSUER;
    }
  }

  /** A routed card's sale whose advice may still arrive, and must then find that it is paid. */
  record UnmatchedRouted() implements CardSide {
    @Override
    public Mode mode() {
      return Mode.AT_ISSUER;
    }

    @Override
    public RecordRows unmatched(Presentment record, Ids ids) {
      RecordMatched note = RecordMatched.unmatched(record);
      return new RecordRows(
          note, List.of(note.routedPosting(RouteKey.tag(record.card().token()), ids)));
    }

    @Override
    public AtIssuer refused(Posting row, RowResult result) {
      return new AtIssuer();
    }
  }

  /**
   * A kept card on which nothing is booked.
   *
   * @param isRefused whether the ledger has refused its rows, and then their mark. Otherwise the
   *     card has another currency or issuer, or the reversed record was not booked on it
   */
  record NoRows(boolean isRefused) implements CardSide {
    @Override
    public RecordRows unmatched(Presentment record, Ids ids) {
      return new RecordRows(
          isRefused ? RecordMatched.unbooked(record) : RecordMatched.unmatched(record), List.of());
    }
  }

  /** The record names no authorisation, so it charges or credits all of its amount. */
  record Unmatched(CardAccounts accounts) implements CardSide {
    @Override
    public RecordRows unmatched(Presentment record, Ids ids) {
      return RecordRows.unmatched(record, accounts, ids);
    }

    @Override
    public Unbooked refused(Posting row, RowResult result) {
      return new Unbooked();
    }
  }

  /** The sale posts one of the {@link PostableHolds}, without a read. */
  record KnownHold(CardAccounts accounts, References references, PostableHolds.Hold hold)
      implements CardSide {
    RecordRows rows(Presentment record, Ids ids) {
      return RecordRows.matched(record, accounts, references.networkId(), hold, ids);
    }

    /** Leaves the match to the card's history. */
    SoughtHold sought() {
      return new SoughtHold(accounts, references);
    }

    @Override
    public CardSide refused(Posting row, RowResult result) {
      return sought().refused(row, result);
    }
  }

  /**
   * The sale names an authorisation, and the card's history decides the match.
   *
   * @param mayRenew false once the ledger has refused the hold for what remains
   * @param rebuilds how often a message or an expiry has ended the hold just before its post
   */
  record SoughtHold(CardAccounts accounts, References references, boolean mayRenew, int rebuilds)
      implements CardSide {
    static final int REBUILDS_MAX = 1_000;

    public SoughtHold {
      Checks.that(!references.isEmpty(), "a sale that seeks a hold names it");
      Checks.that(rebuilds <= REBUILDS_MAX, "a card's history shows how its holds ended");
    }

    SoughtHold(CardAccounts accounts, References references) {
      this(accounts, references, /* mayRenew= */ true, 0);
    }

    @Override
    public RecordRows unmatched(Presentment record, Ids ids) {
      return RecordRows.unmatched(record, accounts, ids);
    }

    @Override
    public CardSide refused(Posting row, RowResult result) {
      if (row.phase().endsHold() && MessageRows.isOvertaken(result)) {
        return new SoughtHold(accounts, references, mayRenew, rebuilds + 1);
      }
      if (row.phase().type() == Phase.Type.HOLD) {
        return new SoughtHold(accounts, references, /* mayRenew= */ false, rebuilds);
      }
      return new Unbooked();
    }
  }

  /** The ledger has refused the rows on the card, so a mark replaces them. */
  record Unbooked() implements CardSide {
    @Override
    public RecordRows unmatched(Presentment record, Ids ids) {
      return RecordRows.unbooked(record, ids);
    }

    @Override
    public NoRows refused(Posting row, RowResult result) {
      return new NoRows(/* isRefused= */ true);
    }
  }
}
