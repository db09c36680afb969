package io.tallystick.cards.app.console;

import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.DisputeReads;
import io.tallystick.cards.clearing.dispute.Sale;
import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.clearing.SaleExempted;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordLine;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.window.WindowClock;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Facts;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Settled;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** A cleared record by its ARN: its money, fees, window and disputes. */
final class SalePage {
  private record Leg(String what, Settled transfer) {}

  private final ClearingDay day;

  SalePage(ClearingDay day) {
    this.day = day;
  }

  PageContent read(String arn) {
    Sale sale = new DisputeReads(day.ledger()).sale(arn);
    Original original = sale.original();
    int window = new WindowClock(day.ledger()).windowOf(original.principal().timestampNs());
    Cell windowState =
        day.windows().of(window).stream()
            .filter(one -> one.currency().equals(sale.currency()))
            .map(one -> WindowPages.badge(one.state()))
            .findFirst()
            .orElse(Cell.badge(window == day.windows().open() ? "open" : "closed", Tone.INFO));
    Collection<CaseState> cases = sale.cases().values();
    String kind = Cell.words(original.kind().name());
    return new PageContent(kind + " of " + Money.named(sale.amount(), sale.currency()), day.clock())
        .subtitle("ARN " + arn)
        .state(state(sale))
        .tasks(
            cases.stream()
                .filter(CaseState::isInArbitration)
                .map(new ClearingTasks(day)::decision)
                .toList())
        .row(
            Facts.list("Clearing")
                .add("Acquirer", Links.member(original.acquirer()))
                .add("Issuer", Links.member(original.issuer()))
                .add("Cleared", day.clock().at(original.principal().time()))
                .add("Suspension", Cell.text(exemption(original)))
                .add("File", Links.file(file(original)))
                .add("Window", Links.window(window))
                .add("State of the window", windowState),
            purchase(arn, original.line()))
        .row(legs(kind, original))
        .rowIfAny(new DisputePages(day).table("Disputes", cases))
        .rowIfAny(steps(sale));
  }

  private Cell state(Sale sale) {
    if (sale.isReversed() && sale.steps().isEmpty()) {
      return Cell.badge("reversed", Tone.PLAIN);
    }
    if (sale.steps().isEmpty()) {
      return Cell.badge("cleared", Tone.GOOD);
    }
    return sale.cases().values().stream().anyMatch(one -> one.isOpen(day.disputeDay()))
        ? Cell.badge("disputed", Tone.WARN)
        : Cell.badge("dispute closed", Tone.PLAIN);
  }

  /** Empty unless the sale has cleared despite a suspension. */
  private String exemption(Original original) {
    int line = (int) original.principal().data().data64();
    return day.ledger()
        .find(SaleExempted.id(file(original), line, new Ids()))
        .flatMap(SaleExempted::read)
        .map(SaleExempted::text)
        .orElse("");
  }

  private static String file(Original original) {
    return original.acquirer() + '/' + (original.principal().data().data64() >>> Integer.SIZE);
  }

  static String arn(Sale sale) {
    return sale.original().line().field(Field.ARN);
  }

  /**
   * The authorisation that the record was matched with; otherwise the network id that it states.
   */
  private Cell networkId(String arn, RecordLine line) {
    return day.ledger()
        .find(RecordRows.id(arn, false, new Ids()))
        .or(() -> day.ledger().find(RecordMatched.routedId(arn, new Ids())))
        .flatMap(RecordMatched::read)
        .filter(match -> match.networkId() != 0)
        .map(match -> Links.authorisation(match.networkId()))
        .orElse(Cell.text(line.field(Field.NETWORK_ID)));
  }

  private Facts purchase(String arn, RecordLine line) {
    Function<Field, Cell> field = one -> Cell.text(line.field(one));
    String token = line.field(Field.CARD);
    return Facts.list("Transaction")
        .add("Merchant", joined(line, Field.NAME, Field.MERCHANT))
        .add("Place", joined(line, Field.CITY, Field.COUNTRY))
        .add("Category (MCC)", field.apply(Field.MCC))
        .add("Date", field.apply(Field.DATE))
        .add("Card", Cell.text(CardPage.masked(token)).to(Address.of(Links.CARDS, token)))
        .add("Entry", field.apply(Field.ENTRY))
        .add("Authorisation code", field.apply(Field.AUTHORISATION))
        .add("Network id", networkId(arn, line))
        .add("RRN", field.apply(Field.RRN));
  }

  private static Cell joined(RecordLine line, Field first, Field second) {
    return Cell.text((line.field(first) + ' ' + line.field(second)).strip());
  }

  private static Table<Leg> legs(String kind, Original original) {
    List<Leg> legs =
        List.of(
            new Leg(kind, original.principal()), new Leg("Interchange", original.interchange()));
    return new Table<>("legs", "Amount and fees", legs)
        .note("Scheme fees are charged on the totals of the file.")
        .text("Leg", leg -> Cell.text(leg.what()))
        .text("Payer", leg -> Links.member(Accounts.memberOf(leg.transfer().movement().debit())))
        .text("Payee", leg -> Links.member(Accounts.memberOf(leg.transfer().movement().credit())))
        .text("Transfer", leg -> Links.transfer(leg.transfer()))
        .number(
            "Amount",
            leg ->
                Cell.money(leg.transfer().movement().amount(), leg.transfer().movement().ledger()));
  }

  private Table<CaseState> steps(Sale sale) {
    return new Table<>("steps", "Steps of the disputes", sale.steps())
        .text(
            "Booked",
            one -> day.clock().at(one.booked()).over("Case " + one.step().record().reference()))
        .text("Sender or winner", one -> Links.member(one.step().party()))
        .text("File", one -> Links.file(one.step().file()))
        .text(
            "Text",
            one -> Cell.text(one.step().record().text()).over(one.step().record().evidence()))
        .number("Amount", one -> Cell.money(one.step().record().amount(), sale.currency()))
        .number(
            "Fee",
            one ->
                Cell.money(one.step().fee(), sale.currency())
                    .over(one.isInArbitration() ? "charged with the decision" : ""))
        .state("Stage", one -> Cell.badge(one.step().stage().wireName(), Tone.PLAIN));
  }
}
