package io.tallystick.cards.app.console;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.DisputeReads;
import io.tallystick.cards.scheme.card.CardHistories;
import io.tallystick.cards.scheme.card.CardState;
import io.tallystick.cards.scheme.card.CardStates;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.file.CardTokenForm;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordLine;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.iso8583.Luhn;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.SearchText;
import io.tallystick.program.console.Table;
import io.tallystick.program.ledger.Settled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what members and cardholders ask about. The text reaches the ledger only if it is no PAN.
 */
final class SearchPage {
  private static final String HINT =
      "Search for a member, a window, a file such as ALPHA/1, an ARN, a network id, an RRN, a"
          + " card's token, a payment order's reference or an open item's id. Rejects are found for "
          + FilePages.REJECT_DAYS
          + " days, RRNs for "
          + ReferenceSearch.REACH.toDays()
          + ". Card numbers are not stored, and cannot be searched.";

  /** An RRN has up to 12 letters or digits, at least one of them a digit; a network id has 15. */
  private static final Pattern REFERENCE =
      Pattern.compile("(?=.*[0-9])[0-9A-Za-z]{6,12}|[0-9]{15}");

  private final ClearingDay day;
  private final ReferenceSearch references;

  SearchPage(ClearingDay day, ReferenceSearch references) {
    this.day = day;
    this.references = references;
  }

  PageContent read(String query) {
    PageContent page = new PageContent(SearchText.title(query), day.clock());
    if (query.isEmpty()) {
      return page.subtitle(HINT);
    }
    SearchText text = new SearchText(query);
    // People copy long numbers in groups of digits.
    String arn = query.replaceAll("[\\s-]", "");
    boolean isArn = arn.matches("[0-9]{6,}");
    boolean isToken = CardTokenForm.read(query).isPresent();
    ReferenceSearch.Found found = found(isArn ? arn : query, isToken);
    List<Member> members =
        day.tables().members().values().stream()
            .filter(one -> text.isIn(one.code(), one.name(), one.bic()))
            .toList();
    List<Settled> records = new ArrayList<>(isArn ? sale(arn) : List.of());
    records.addAll(found.records());
    List<CaseState> cases =
        day.openCases().stream().filter(one -> text.isIn(one.step().caseName())).toList();
    page.results(
        HINT,
        cards(isToken ? new CardStates(day.ledger()).find(query).stream().toList() : List.of()),
        new AuthorisationPages(day).messages("Card messages", found.messages()),
        new RoutedTables(day).among(found.messages()),
        new MemberPages(day).positions("Members", members),
        records(records),
        new FilePages(day).rejectTable(isArn ? rejects(arn) : List.of()),
        new DisputePages(day).table("Open disputes", cases),
        new WindowPages(day).table("Windows", windows(query)),
        new FilePages(day).table("Files", files(text, query)).rowsPerPage(10),
        CardsPages.treasury(day).findOrders(text),
        CardsPages.treasury(day).findItems(text));
    return extent(found).map(page::subtitle).orElse(page);
  }

  private List<FileLog.Reject> rejects(String arn) {
    List<FileLog.Reject> recent = day.files().rejects(new FilePages(day).recent());
    return recent.stream().filter(one -> one.rejection().arn().contains(arn)).toList();
  }

  private List<AcceptedFile> files(SearchText text, String query) {
    Stream<AcceptedFile> recent = day.files().all().stream().filter(one -> text.isIn(one.name()));
    Optional<AcceptedFile> named = day.files().find(query.toUpperCase(Locale.ROOT));
    return Stream.concat(recent, named.stream()).distinct().toList();
  }

  private ReferenceSearch.Found found(String text, boolean isToken) {
    if (References.isNetworkId(text) && !passesLuhn(text) && Long.parseLong(text) != 0) {
      // The ledger's index is asked through a URL, so a number that may be a PAN is compared here.
      List<Settled> traced =
          new CardHistories(day.ledger()).trace(Long.parseLong(text)).transfers();
      if (!traced.isEmpty()) {
        return new ReferenceSearch.Found(traced, List.of(), Optional.empty(), false);
      }
    }
    return isToken || REFERENCE.matcher(text).matches()
        ? references.advance(text, day.newestNs())
        : ReferenceSearch.Found.NOTHING;
  }

  private static boolean passesLuhn(String digits) {
    return Luhn.holds(digits.getBytes(StandardCharsets.US_ASCII), 0, digits.length());
  }

  /** Empty if the search is complete. */
  private Optional<String> extent(ReferenceSearch.Found found) {
    if (found.isFull()) {
      return Optional.of(
          "The search stopped at " + ReferenceSearch.MATCHES_MAX + " messages and records.");
    }
    String searched = "Searched back to %s. The search goes on while this page is open.";
    return found.reached().map(at -> searched.formatted(day.clock().text(at)));
  }

  private static Table<CardState> cards(List<CardState> cards) {
    return new Table<>("cards", "Cards", cards)
        .text("Card", card -> Links.card(card.token()))
        .text("Issuer", card -> Links.member(card.accounts().issuer()))
        .state("Status", card -> CardPage.badge(card.status()));
  }

  private List<WindowLog.Window> windows(String query) {
    String number = query.replaceFirst("(?i)^window\\s*", "");
    return number.matches("[1-9][0-9]{0,8}")
        ? day.windows().of(Integer.parseInt(number))
        : List.of();
  }

  private List<Settled> sale(String arn) {
    try {
      return List.of(new DisputeReads(day.ledger()).sale(arn).original().principal());
    } catch (TallystickException e) {
      if (e.kind() != ErrorKind.NOT_FOUND) {
        throw e;
      }
      return List.of();
    }
  }

  private Table<Settled> records(List<Settled> records) {
    return new Table<>("sales", "Cleared records", records)
        .text("ARN", SearchPage::original)
        .text("Merchant", one -> Cell.text(RecordCleared.of(one).line().field(Field.NAME)))
        .text("Payer", one -> Links.member(Accounts.memberOf(one.movement().debit())))
        .text("Payee", one -> Links.member(Accounts.memberOf(one.movement().credit())))
        .text("Cleared", one -> day.clock().at(one.time()))
        .number("Amount", one -> Cell.money(one.movement().amount(), one.movement().ledger()));
  }

  /** A reversal is on the page of the record that it reverses. */
  private static Cell original(Settled record) {
    RecordLine line = RecordCleared.of(record).line();
    Cell sale = Links.sale(line.keyArn());
    return line.isReversal() ? sale.over("Reversal") : sale;
  }
}
