package io.tallystick.cards.app.console;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedTrace;
import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.DisputeReads;
import io.tallystick.cards.clearing.dispute.Sale;
import io.tallystick.cards.scheme.card.Authorisation;
import io.tallystick.cards.scheme.card.AuthorisationEvent;
import io.tallystick.cards.scheme.card.CardHistories;
import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ConsolePages;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The latest card messages, and each authorisation from its request to its last dispute. */
final class AuthorisationPages implements ConsolePages.Section {
  private static final int LATEST_ROWS = 200;

  /** Events whose names in the command's output would be ambiguous in a list. */
  private static final Map<String, String> NAMES =
      Map.of(
          "request",
          "Authorisation request",
          "partial",
          "Request, partial approval allowed",
          "check",
          "Card check",
          "held",
          "Hold placed",
          "reserved",
          "Still reserved",
          "posted",
          "Hold captured",
          "released",
          "Hold voided",
          "expired",
          "Hold expired",
          "charged",
          "Charged beyond the hold",
          "repaid",
          "Paid from the balance");

  private record Message(Settled row, MessageAnswered answer) {
    static Stream<Message> among(List<Settled> rows) {
      return rows.stream()
          .flatMap(
              row -> MessageAnswered.read(row).map(answer -> new Message(row, answer)).stream());
    }

    ResponseCode response() {
      return MessageRows.response(answer, row.data().data64(), row.movement().amount()).code();
    }
  }

  private record Step(Instant time, Cell what, Cell amount, Cell detail) {}

  private final ClearingDay day;

  AuthorisationPages(ClearingDay day) {
    this.day = day;
  }

  @Override
  public PageContent all() {
    List<Settled> rows =
        Stream.of(Code.HOLD, Code.MESSAGE)
            .flatMap(code -> day.ledger().latest(Query.of(code), LATEST_ROWS).stream())
            .sorted(Comparator.comparingLong(Settled::timestampNs).reversed())
            .limit(LATEST_ROWS)
            .toList();
    RoutedIssuers issuers = new RoutedIssuers(day);
    return new PageContent("Authorisations", day.clock())
        .tasks(issuers.tasks())
        .subtitle("Search for an older one by its network id, its RRN or the card's token.")
        .rowIfAny(issuers.table())
        .rowIfAny(issuers.owed())
        .rowIfAny(new RoutedTables(day).among(rows))
        .row(
            messages("Latest messages", rows)
                .note("Declines for lack of funds are linked from each card's page.")
                .orElse(
                    day.tables().bins().routedIssuers().isEmpty()
                        ? "No card message has arrived."
                        : "No recent message is for a kept card."));
  }

  /** The messages among some transfers. */
  Table<?> messages(String title, List<Settled> rows) {
    return new Table<>("messages", title, Message.among(rows).toList())
        .text(
            "Network id",
            one -> Links.authorisation(one.row().data().data64()).over("RRN " + one.answer().rrn()))
        .text("Time", one -> day.clock().at(one.row().time()))
        .text("Message", one -> Cell.text(Cell.words(one.answer().type().name())))
        .text("Card", one -> Links.card(one.answer().token()))
        .text(
            "Acquirer", one -> Links.member(one.answer().acquirer()).over(one.answer().merchant()))
        .number("Amount", one -> amount(one.answer()))
        .state("Response", one -> badge(one.response()));
  }

  /** A card's authorisations, newest first. */
  Table<Authorisation> table(List<Authorisation> all) {
    return new Table<>("authorisations", "Authorisations", all)
        .text(
            "Network id",
            one -> Links.authorisation(one.networkId()).over("RRN " + one.request().rrn()))
        .text("Time", one -> day.clock().at(one.requested()))
        .text("Merchant", one -> Cell.text(one.request().merchant()))
        .number("Authorised", AuthorisationPages::authorised)
        .number("Held", one -> Cell.money(one.held(), one.accounts().currency()))
        .number("Presented", one -> Cell.money(one.presented(), one.accounts().currency()))
        .state("State", AuthorisationPages::badge);
  }

  @Override
  public PageContent one(String id) {
    if (!References.isNetworkId(id) || Long.parseLong(id) == 0) {
      throw ConsolePage.notFound("authorisation with this network id");
    }
    CardHistories.Trace trace = new CardHistories(day.ledger()).trace(Long.parseLong(id));
    RoutedTrace routed = RoutedTrace.read(day.ledger(), Long.parseLong(id));
    if (trace.authorisations().isEmpty() && !routed.authorisations().isEmpty()) {
      return routed(id, routed);
    }
    Message first =
        Message.among(trace.transfers())
            .findFirst()
            .orElseThrow(() -> ConsolePage.notFound("authorisation with this network id"));

    List<Authorisation> held = trace.authorisations();
    PageContent page =
        new PageContent("Authorisation " + id, day.clock())
            .subtitle(first.answer().merchant())
            .state(held.isEmpty() ? badge(first.response()) : badge(held.get(0)));
    if (held.size() == 1) {
      page.row(tiles(held.get(0)));
    } else {
      // Different cards can share a network id.
      page.rowIfAny(table(held));
    }
    page.rowIfAny(new RoutedTables(day).authorisations(routed.authorisations()));
    List<AuthorisationEvent> events =
        trace.transfers().stream().flatMap(row -> AuthorisationEvent.of(row).stream()).toList();
    return withHistory(page, events).row(request(first.answer()));
  }

  private PageContent routed(String id, RoutedTrace trace) {
    RoutedAuthorisation first = trace.authorisations().get(0);
    PageContent page =
        new PageContent("Authorisation " + id, day.clock())
            .subtitle(first.message().pointOfSale().name().strip())
            .state(RoutedTables.badge(first))
            .row(new RoutedTables(day).authorisations(trace.authorisations()));
    return withHistory(page, trace.events());
  }

  private PageContent withHistory(PageContent page, List<AuthorisationEvent> events) {
    List<Sale> sales =
        events.stream()
            .flatMap(event -> RecordMatched.read(event.transfer()).stream())
            .map(RecordMatched::arn)
            .distinct()
            .map(new DisputeReads(day.ledger())::sale)
            .toList();
    List<CaseState> cases = sales.stream().flatMap(one -> one.cases().values().stream()).toList();
    return page.row(steps(events, sales)).rowIfAny(new DisputePages(day).table("Disputes", cases));
  }

  private Facts tiles(Authorisation one) {
    String currency = one.accounts().currency();
    return Facts.tiles()
        .add("Authorised", authorised(one))
        .add(
            "Held",
            Cell.money(one.held(), currency)
                .over(one.isOpen() ? "Expires " + day.clock().text(one.expires()) : ""))
        .add("Presented", Cell.money(one.presented(), currency));
  }

  private static Cell authorised(Authorisation one) {
    return Cell.money(one.authorised(), one.accounts().currency())
        .over(one.isAdvised() ? "Advised by the acquirer" : "");
  }

  private static Facts request(MessageAnswered answer) {
    return Facts.list("Request")
        .add("Card", Links.card(answer.token()))
        .add("Acquirer", Links.member(answer.acquirer()))
        .add("Terminal", Cell.text(answer.terminal()))
        .add("RRN", Cell.text(answer.rrn()))
        .add("STAN", Cell.text(answer.stan()));
  }

  private Table<Step> steps(List<AuthorisationEvent> events, List<Sale> sales) {
    List<Step> steps = new ArrayList<>();
    events.forEach(event -> steps.add(step(event)));
    for (Sale sale : sales) {
      sale.steps().forEach(state -> steps.add(step(state)));
      String arn = SalePage.arn(sale);
      Cell what = Cell.text("Presentment reversed").to(Address.of(Links.SALES, arn));
      for (Settled undone :
          day.ledger().find(RecordRows.id(arn, true, new Ids())).stream().toList()) {
        Cell amount = Cell.money(undone.movement().amount(), sale.currency());
        steps.add(new Step(undone.time(), what, amount, Cell.EMPTY));
      }
    }
    steps.sort(Comparator.comparing(Step::time));
    return new Table<>("steps", "History", steps)
        .text("Event", Step::what)
        .text("Time", step -> day.clock().at(step.time()))
        .number("Amount", Step::amount)
        .text("Detail", Step::detail);
  }

  private static Step step(AuthorisationEvent event) {
    Settled row = event.transfer();
    String transfer = row.id().equals(PublicId.NONE) ? "" : Address.of(row.id());
    String link =
        event.name().equals("presentment")
            ? RecordMatched.read(row)
                .map(record -> Address.of(Links.SALES, record.arn()))
                .orElse(transfer)
            : transfer;
    return new Step(
        row.time(),
        Cell.text(NAMES.getOrDefault(event.name(), Cell.words(event.name()))).to(link),
        MessageAnswered.read(row)
            .filter(answer -> answer.type().isReversal())
            .map(AuthorisationPages::amount)
            .orElse(money(event.amount(), event.currency())),
        Cell.text(event.detail().replace(", the amount remains", "")));
  }

  private static Step step(CaseState state) {
    DisputeStep step = state.step();
    var record = step.record();
    return new Step(
        state.booked(),
        Cell.text(Cell.words(step.stage().wireName())).to(Address.of(Links.SALES, record.arn())),
        Cell.money(record.amount(), record.currency()),
        Cell.text("Case " + record.reference() + ", " + step.reason() + ", " + step.party()));
  }

  /** A reversal states the new total; readers expect the amount that it released. */
  private static Cell amount(MessageAnswered answer) {
    Cell stated = money(answer.amount(), answer.currency());
    return answer.type().isReversal()
        ? money(answer.change(), answer.currency())
            .over(answer.amount() == 0 ? "" : "New total " + stated.phrase())
        : stated;
  }

  /** An unknown currency has no decimal places. */
  static Cell money(long minorUnits, String currency) {
    return currency.isEmpty() ? Cell.count(minorUnits) : Cell.money(minorUnits, currency);
  }

  private static Cell badge(ResponseCode code) {
    return Cell.badge(code.name(), code.isApproval() ? Tone.GOOD : Tone.BAD);
  }

  private static Cell badge(Authorisation one) {
    if (one.isDeclined()) {
      return Cell.badge("declined", Tone.BAD);
    }
    return Cell.badge(
        one.status().name(),
        switch (one.status()) {
          case OPEN -> Tone.INFO;
          case PRESENTED -> Tone.GOOD;
          case EXPIRED -> Tone.WARN;
          case REVERSED -> Tone.PLAIN;
        });
  }
}
