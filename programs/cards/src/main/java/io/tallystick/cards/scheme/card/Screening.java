package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.CardStatus;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.Tables;
import java.time.YearMonth;
import java.util.Optional;
import java.util.Set;

/** The checks of a request that need no balance, in their order. */
public final class Screening {
  private Screening() {}

  /**
   * The first reason to decline a request; {@code APPROVED} if there is none. An advice is checked
   * only for what a hold on the ledger requires.
   *
   * @param suspended members that get no new approvals
   * @param known the card; empty if it is unknown
   * @param month the current one in UTC
   */
  public static ResponseCode of(
      CardRequest request,
      Tables tables,
      Set<String> suspended,
      Optional<CardState> known,
      YearMonth month) {
    if (request.first().isEmpty()) {
      return ResponseCode.UNKNOWN_CARD;
    }
    Optional<Member> issuer =
        tables.bins().find(request.first()).map(range -> tables.members().get(range.member()));
    // The advice may complete a sale that was approved before the issuer left.
    if (issuer.isEmpty() || (issuer.get().left() && !request.type().isAdvice())) {
      return ResponseCode.UNKNOWN_BIN;
    }
    if (known.isEmpty() || !known.get().accounts().issuer().equals(issuer.get().code())) {
      return ResponseCode.UNKNOWN_CARD;
    }
    CardState card = known.get();
    Member acquirer = tables.members().get(request.acquirer());
    ResponseCode members = ofMembers(request, acquirer, issuer.get().code(), suspended);
    if (members != ResponseCode.APPROVED) {
      return members;
    }
    ResponseCode usable =
        request.type().isAdvice() ? ResponseCode.APPROVED : usable(request, card, month);
    if (usable != ResponseCode.APPROVED) {
      return usable;
    }
    return request.currency().equals(card.accounts().currency())
            && acquirer.currencies().contains(request.currency())
        ? ResponseCode.APPROVED
        : ResponseCode.OTHER_CURRENCY;
  }

  /** The same for a card that its issuer keeps, and checks itself. */
  public static ResponseCode ofRouted(
      CardRequest request, Tables tables, Set<String> suspended, String issuerCode) {
    Member issuer = tables.members().get(issuerCode);
    if (issuer == null || issuer.left()) {
      return ResponseCode.UNKNOWN_BIN;
    }
    Member acquirer = tables.members().get(request.acquirer());
    ResponseCode members = ofMembers(request, acquirer, issuerCode, suspended);
    if (members != ResponseCode.APPROVED) {
      return members;
    }
    return issuer.currencies().contains(request.currency())
            && acquirer.currencies().contains(request.currency())
        ? ResponseCode.APPROVED
        : ResponseCode.OTHER_CURRENCY;
  }

  private static ResponseCode ofMembers(
      CardRequest request, Member acquirer, String issuer, Set<String> suspended) {
    // Clearing would reject the presentment, and the hold would return to the card.
    if (acquirer.left() || acquirer.code().equals(issuer)) {
      return ResponseCode.ACQUIRER_NOT_PERMITTED;
    }
    if (!request.type().isAdvice() && suspended.contains(acquirer.code())) {
      return ResponseCode.ACQUIRER_NOT_PERMITTED;
    }
    if (!request.type().isAdvice() && suspended.contains(issuer)) {
      return ResponseCode.ISSUER_OVER_LIMIT;
    }
    return ResponseCode.APPROVED;
  }

  private static ResponseCode usable(CardRequest request, CardState card, YearMonth month) {
    if (request.acceptance().hasUnverifiedData()) {
      return ResponseCode.UNVERIFIED_DATA;
    }
    if (card.status() != CardStatus.ACTIVE) {
      return card.status().response();
    }
    boolean isValid =
        CardState.expiry(request.acceptance().expiry())
            .filter(stated -> card.hasExpiry(stated) && !stated.isBefore(month))
            .isPresent();
    return isValid ? ResponseCode.APPROVED : ResponseCode.EXPIRED_CARD;
  }
}
