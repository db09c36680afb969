package io.tallystick.cards.scheme.card;

import io.tallystick.base.ErrorKind;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.cardholder.CardStatus;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.program.error.ProgramError;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks the rows of a file against each other, the tables and the existing cards. */
public final class CardOpening {
  private final Map<String, CardAccounts> accounts = new LinkedHashMap<>();
  private final Map<String, YearMonth> expiries = new HashMap<>();
  private final Map<String, Boolean> keepsOldExpiry = new HashMap<>();

  /**
   * Checks a file.
   *
   * @param known the existing cards by token
   * @throws TallystickException INVALID, for the first row that cannot be loaded
   */
  public CardOpening(List<CardEntry> entries, Tables tables, Map<String, CardState> known) {
    Map<String, Long> referenceLines = new HashMap<>();
    for (CardEntry entry : entries) {
      CardState existing = known.get(entry.token());
      if (existing == null && tables.bins().isTooShort(entry.card())) {
        throw entry.refused(
            ClearingError.CARD_TOO_SHORT,
            "a card in a range of more than 6 digits needs a number of at least 16");
      }
      CardAccounts own = new CardAccounts(entry.token(), issuer(entry, tables), entry.currency());
      CardAccounts before = existing == null ? accounts.get(entry.token()) : existing.accounts();
      if (before != null && !before.currency().equals(entry.currency())) {
        throw entry.refused(
            CardError.CARD_CURRENCY_DIFFERS,
            "a card has one currency; this one has " + before.currency());
      }
      if (before == null && tables.bins().isRouted(entry.card().first())) {
        throw entry.refused(
            CardError.CARD_ROUTED,
            "the card is in a routed range, so its issuer keeps it: remove the row");
      }
      if (before == null && entry.isToken()) {
        throw entry.refused(
            CardError.CARD_NOT_FOUND, "no card has this token; a new card needs its number");
      }
      if (before == null && entry.expiry() == null) {
        throw entry.refused(CardError.CARD_EXPIRY_MISSING, "a new card needs its expiry, as YYMM");
      }
      if (entry.expiry() != null
          && !expiries
              .computeIfAbsent(entry.token(), any -> entry.expiry())
              .equals(entry.expiry())) {
        throw entry.refused(
            CardError.CARD_EXPIRY_DIFFERS, "an earlier line has another expiry for this card");
      }
      Long other = referenceLines.put(entry.token() + '/' + entry.reference(), entry.line());
      if (other != null && entry.amount() != 0) {
        throw entry.refused(
            ProgramError.REFERENCE_USED.as(ErrorKind.INVALID),
            "line " + other + " has the same card and reference: use another reference");
      }
      // Of two lines that disagree, the safer one applies.
      entry
          .keepsOldExpiry()
          .ifPresent(keeps -> keepsOldExpiry.merge(entry.token(), keeps, Boolean::logicalAnd));
      accounts.put(entry.token(), own);
    }
  }

  private static String issuer(CardEntry entry, Tables tables) {
    Member issuer =
        tables
            .bins()
            .find(entry.card().first())
            .map(range -> tables.members().get(range.member()))
            .orElseThrow(
                () ->
                    entry.refused(
                        CardError.CARD_UNKNOWN, "the table bins has no range for this card"));
    if (!issuer.currencies().contains(entry.currency())) {
      throw entry.refused(
          CardError.CURRENCY_NOT_CLEARED,
          "the issuer " + issuer.code() + " does not clear " + entry.currency());
    }
    return issuer.code();
  }

  /** The file's cards, in its order. */
  public Set<String> tokens() {
    return accounts.keySet();
  }

  public CardAccounts accounts(String token) {
    return accounts.get(token);
  }

  /**
   * The state that the file gives a card; empty if it has it already. A block stays.
   *
   * @param current null for a new card
   * @param setsExpiry whether the file may change the expiry of an existing card
   */
  public Optional<CardState> next(String token, CardState current, boolean setsExpiry) {
    if (current == null) {
      return Optional.of(
          new CardState(
              accounts(token), 1, expiries.get(token), Optional.empty(), CardStatus.ACTIVE));
    }
    YearMonth expiry =
        setsExpiry ? expiries.getOrDefault(token, current.expiry()) : current.expiry();
    Optional<YearMonth> old = setsExpiry ? oldExpiry(current, expiry) : current.oldExpiry();
    return expiry.equals(current.expiry())
            && old.equals(current.oldExpiry())
            && accounts(token).equals(current.accounts())
        ? Optional.empty()
        : Optional.of(
            new CardState(accounts(token), current.number() + 1, expiry, old, current.status()));
  }

  /** By default a renewal ends the old card, since issuers also replace compromised cards so. */
  private Optional<YearMonth> oldExpiry(CardState current, YearMonth expiry) {
    boolean isRenewal = !expiry.equals(current.expiry());
    if (!keepsOldExpiry.getOrDefault(current.token(), !isRenewal)) {
      return Optional.empty();
    }
    return isRenewal ? Optional.of(current.expiry()) : current.oldExpiry();
  }
}
