package io.tallystick.cards.app.console;

import io.tallystick.cards.authorisation.WrongExpiries;
import io.tallystick.cards.authorisation.routed.log.RouteLogs;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.card.Authorisation;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.CardHistory;
import io.tallystick.cards.scheme.card.CardState;
import io.tallystick.cards.scheme.card.CardStates;
import io.tallystick.cards.scheme.event.cardholder.CardStatus;
import io.tallystick.cards.scheme.event.cardholder.CardholderEvents;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.file.CardTokenForm;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A card by its token: its balance, its authorisations, and what was booked on it. */
final class CardPage {
  /** Transfers that are read from each of the card's two accounts. */
  private static final int HISTORY_ROWS = 2_000;

  private static final Set<Integer> BOOKINGS =
      Set.of(Code.CARD_STATE, Code.CARD_FUNDING, Code.CHARGE, Code.CREDIT);

  private final ClearingDay day;

  CardPage(ClearingDay day) {
    this.day = day;
  }

  PageContent read(String token) {
    // The text is never quoted, since it may be a card number.
    if (CardTokenForm.read(token).isEmpty()) {
      throw ConsolePage.notFound("card with this token");
    }
    PageContent page = new PageContent("Card " + masked(token), day.clock());
    Facts elsewhere =
        Facts.list("Card")
            .add("Token", Cell.text(token))
            .add(
                "Messages",
                Cell.text("Search all, with declines and cleared records")
                    .to(Address.of(Links.SEARCH, "q", token)));
    Optional<CardState> kept = new CardStates(day.ledger()).find(token);
    if (kept.isEmpty()) {
      List<RoutedAuthorisation> routed =
          new RouteLogs(day.ledger())
              .ofCard(token, Math.max(0, day.newestNs() - ReferenceSearch.REACH.toNanos()));
      routed.forEach(one -> one.expireBy(day.newestNs()));
      return page.subtitle("Its balance is not kept on this ledger.")
          .rowIfAny(new RoutedTables(day).authorisations(routed))
          .row(elsewhere);
    }
    CardState card = kept.get();
    List<Settled> own = history(token);
    List<Settled> debt = history(card.accounts().debtAccount());
    List<Authorisation> authorisations = new ArrayList<>(new CardHistory(own).all());
    Collections.reverse(authorisations);
    String extent =
        Math.max(own.size(), debt.size()) < HISTORY_ROWS
            ? ""
            : "From the card's latest " + Cell.counted(HISTORY_ROWS, "transfer");
    Map<String, Instant> lockOuts = WrongExpiries.lockOuts(day.ledger(), day.clock()::now, token);
    lockOuts.forEach(
        (acquirer, until) ->
            elsewhere.add(acquirer + " is locked out until", day.clock().at(until)));
    card.oldExpiry().ifPresent(old -> elsewhere.add("Old card valid through", Cell.text(old)));
    boolean isLocked = card.status() == CardStatus.ACTIVE && !lockOuts.isEmpty();
    return page.state(isLocked ? Cell.badge("LOCKED", Tone.BAD) : badge(card.status()))
        .row(tiles(card.accounts()))
        .row(new AuthorisationPages(day).table(authorisations).note(extent).rowsPerPage(10))
        .row(bookings(Stream.concat(own.stream(), debt.stream())).note(extent).rowsPerPage(10))
        .row(
            elsewhere
                .add("Declines", Cell.text("For lack of funds").to(Links.declines(token)))
                .add("Issuer", Links.member(card.accounts().issuer()))
                .add("Valid through", Cell.text(card.expiry())));
  }

  /** Such as {@code 41111111 •••• 1111}, from {@code tok:FIRST:HMAC:LAST}. */
  static String masked(String token) {
    String[] parts = token.split(":", -1);
    return parts[1] + " •••• " + parts[3];
  }

  static Cell badge(CardStatus status) {
    return Cell.badge(status.name(), status == CardStatus.ACTIVE ? Tone.GOOD : Tone.BAD);
  }

  /** Newest first. */
  private List<Settled> history(String account) {
    List<Settled> rows = new ArrayList<>();
    day.ledger().history(account, 0, row -> rows.add(row) && rows.size() < HISTORY_ROWS);
    return rows;
  }

  private Facts tiles(CardAccounts card) {
    CardFunds funds = CardFunds.read(day.ledger(), card);
    Tone debt = funds.owed() > 0 ? Tone.BAD : Tone.PLAIN;
    return Facts.tiles()
        .add("Balance", Cell.money(funds.balance(), card.currency()))
        .add("Held", Cell.money(funds.held(), card.currency()))
        .add("Owed", Cell.money(funds.owed(), card.currency()).in(debt))
        .add("Available", Cell.money(funds.available(), card.currency()));
  }

  private Table<Settled> bookings(Stream<Settled> rows) {
    List<Settled> bookings =
        rows.filter(row -> BOOKINGS.contains(row.code()))
            .sorted(Comparator.comparingLong(Settled::timestampNs).reversed())
            .toList();
    return new Table<>("bookings", "Bookings and status changes", bookings)
        .text("Event", row -> Cell.text(name(row)).to(Address.of(row.id())))
        .text("Time", row -> day.clock().at(row.time()))
        .number("Amount", CardPage::amount)
        .text(
            "Detail",
            row ->
                RecordMatched.read(row)
                    .map(note -> Links.sale(note.arn()).over(Cell.words(note.match().name())))
                    .orElseGet(
                        () -> Cell.text(CardholderEvents.read(row).map(Event::text).orElse(""))));
  }

  private static String name(Settled row) {
    boolean isRecord = RecordMatched.read(row).isPresent();
    return switch (row.code()) {
      case Code.CARD_STATE -> "Status";
      case Code.CARD_FUNDING -> isDebit(row) ? "Withdrawal" : "Funding";
      case Code.CHARGE -> isRecord ? "Presentment" : "Charge in a dispute";
      default -> isRecord ? "Refund or reversal" : "Credit in a dispute";
    };
  }

  private static boolean isDebit(Settled row) {
    return CardholderAccounts.isIssuer(row.movement().credit());
  }

  /** A presentment's transfer has only the part that no hold covered; its note has the whole. */
  private static Cell amount(Settled row) {
    long amount =
        RecordMatched.read(row).map(RecordMatched::amount).orElse(row.movement().amount());
    return row.code() == Code.CARD_STATE
        ? Cell.EMPTY
        : Cell.money(isDebit(row) ? -amount : amount, row.movement().ledger());
  }
}
