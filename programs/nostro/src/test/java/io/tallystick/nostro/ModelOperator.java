package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.ModelTruth.Fact;
import io.tallystick.nostro.item.ItemDecisions;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.match.BookingDay;
import io.tallystick.nostro.match.DayPart;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderDecisions;
import io.tallystick.nostro.payout.Returns;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.nostro.simulator.Habit;
import io.tallystick.program.ledger.PaymentOutcome;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Two operators who end open items by the documented commands. They learn the truth from the bank,
 * as they would by telephone.
 */
final class ModelOperator {
  private static final int DECISIONS_MAX = 200;

  private final TestBank books;
  private final ModelBank bank;
  private final OpenItems items;
  private final ItemDecisions ends;
  private final Consumer<String> log;

  ModelOperator(TestBank books, ModelBank bank, OpenItems items, Consumer<String> log) {
    this.books = books;
    this.bank = bank;
    this.items = items;
    this.ends = new ItemDecisions(items, "anna");
    this.log = log;
  }

  private void decide(String command, Supplier<PaymentOutcome> decision) {
    log.accept(command);
    assertThat(decision.get()).isEqualTo(PaymentOutcome.WAITING);
    assertThat(books.ledger.approveAll()).containsExactly("created");
    new Debts(books.money).collect(TestBank.MEMBERS);
  }

  private void assign(OpenItem item, String owner) {
    try {
      decide("assign " + item + " " + owner, () -> ends.assign(item.name(), owner));
    } catch (TallystickException refusal) {
      // The bank has named the debit's order, so an equal order to that member is another payment.
      assertThat(refusal).hasMessageContaining("may be the order");
      decide("assign further", () -> ends.further().assign(item.name(), owner));
    }
  }

  /** Ends a plain credit while files are under way. */
  void endOne(Returns returns) throws IOException {
    for (OpenItem item : items.list()) {
      List<Fact> facts = candidates(item);
      if (item.kind() == ItemKind.UNIDENTIFIED
          && item.amount() > 0
          && facts.size() == 1
          && facts.get(0).order().isEmpty()
          && !bank.truth.hasTwin(facts.get(0))) {
        boolean isAvailable =
            !facts
                .get(0)
                .payment()
                .valueDay()
                .isAfter(LocalDate.ofInstant(books.now(), ZoneOffset.UTC));
        if (facts.get(0).owner().equals(ModelTruth.NETWORK)
            && isAvailable
            && bank.keep(facts.get(0))) {
          giveBack(item, returns);
        } else {
          assignAfterMistakes(item, facts.get(0).owner());
        }
        return;
      }
    }
  }

  private void assignAfterMistakes(OpenItem item, String owner) {
    assertThatThrownBy(() -> ends.assign(item.name(), "NROTH"))
        .isInstanceOf(TallystickException.class);
    assign(item, bank.member());
    decide("take-back " + item.name(), () -> ends.takeBack(item.name()));
    assign(item, owner);
  }

  private void giveBack(OpenItem item, Returns returns) throws IOException {
    log.accept("return " + item);
    try {
      assertThat(returns.giveBack(item.name(), Counterparty.UNKNOWN, "anna").outcome())
          .isEqualTo(PaymentOutcome.WAITING);
    } catch (TallystickException refusal) {
      boolean hasOpenDay = items.list().stream().anyMatch(SweptOperator::isAboutDay);
      assertThat(refusal.code())
          .matches(hasOpenDay ? "nostro_short|credit_disputed" : "nostro_short");
      return;
    }
    books.ledger.approveAll();
    assertThat(returns.giveBack(item.name(), Counterparty.UNKNOWN, "anna").outcome())
        .isEqualTo(PaymentOutcome.DONE);
    bank.take(OrderBook.of(books.money).called(item.name() + "-1").orElseThrow());
  }

  /**
   * Names the newest statement that has as many lines as the bank's book has for the item's day.
   */
  void nameWholeDay(OpenItem item) {
    String label =
        items.bank().standing().books().days().on(item.day()).orElseThrow().parts().stream()
            .filter(part -> part.lines().size() == bank.bank.on(item.day()).size())
            .reduce((older, newer) -> newer)
            .orElseThrow()
            .statement()
            .label();
    decide("accept " + item + ' ' + label, () -> ends.accept(item.name(), List.of(label)));
    books.bookDue();
  }

  /** Decides the day before a gap again, now also by the statement that has the gap's lines. */
  void nameExcluded(OpenItem gap) {
    NostroBooks stored = items.bank().standing().books();
    BookingDay day = stored.days().on(stored.days().balances().lowerKey(gap.day())).orElseThrow();
    DayPart excluded =
        day.parts().stream()
            .filter(part -> day.isExcluded(part) && part.closing() - part.opening() == gap.amount())
            .findFirst()
            .orElseThrow();
    DayPart before =
        day.parts().stream()
            .filter(
                part ->
                    !day.isExcluded(part)
                        && part.closing() == excluded.opening()
                        && part.statement().format() == excluded.statement().format())
            .findFirst()
            .orElseThrow();
    List<String> labels = List.of(before.statement().label(), excluded.statement().label());
    String name = books.money.ids().itemName(stored.dayKey(day.date()));
    decide("accept " + name + ' ' + labels, () -> ends.accept(name, labels));
    books.bookDue();
  }

  /** Ends everything that is open once all files have arrived. */
  void endAll() {
    for (int decision = 0; decision < DECISIONS_MAX; decision++) {
      List<OpenItem> open =
          items.list().stream().filter(one -> one.kind() != ItemKind.ORDER).toList();
      if (!open.isEmpty()) {
        end(open.stream().min(Comparator.comparingInt(this::turn)).orElseThrow(), open);
      } else if (unpaid().isEmpty()) {
        return;
      } else {
        rejectUnpaid();
      }
    }
  }

  /** Batches come before their notices, and what is certain before what only the rest explains. */
  private int turn(OpenItem item) {
    if (batch(item).isPresent()) {
      return 0;
    }
    if (item.kind() != ItemKind.UNIDENTIFIED) {
      return 1;
    }
    return 2 + (int) candidates(item).stream().map(Fact::owner).distinct().count();
  }

  private void end(OpenItem item, List<OpenItem> open) {
    switch (item.kind()) {
      case UNCONFIRMED, HELD_NOTICE ->
          decide("dismiss " + item, () -> ends.dismiss(item.name(), /* isCorrected= */ false));
      case HELD_LINE, UNIDENTIFIED -> place(item, open);
      case INCOMPLETE -> {
        assertThat(bank.bank.has(Habit.CONSTANT_NUMBER))
            .as("pages of two statements mix: %s", item)
            .isTrue();
        decide("dismiss " + item, () -> ends.dismiss(item.name(), /* isCorrected= */ false));
      }
      default ->
          throw new AssertionError(
              "complete statements of a sound bank leave " + item + " among " + open);
    }
  }

  private Optional<BankBooking> batch(OpenItem item) {
    return bank.bank.bookings().stream()
        .filter(one -> !one.details().isEmpty() && one.signed() == item.amount())
        .findFirst();
  }

  private void place(OpenItem item, List<OpenItem> open) {
    Optional<BankBooking> batch = batch(item);
    if (batch.isPresent()) {
      placeBatch(item, batch.get(), open);
      return;
    }
    List<Fact> facts = candidates(item);
    if (facts.isEmpty() && item.amount() < 0) {
      // An MT900 names no payee, so two orders of one amount and reference may swap their debits.
      facts =
          candidates(item.with(Counterparty.UNKNOWN, "")).stream()
              .filter(one -> one.order().isPresent())
              .toList();
    }
    Optional<Placed> order =
        facts.stream()
            .flatMap(one -> one.order().stream())
            .map(this::current)
            .filter(one -> awaits(one, item))
            .findFirst();
    if (order.isPresent()) {
      long refunded = order.get().progress().refunded();
      if (item.amount() > 0 && refunded > 0) {
        // A match books what the credit lacks as the network's charges.
        bank.truth.grant(order.get().order().payee().member(), refunded - item.amount());
      }
      decide(
          "match " + item + " " + order.get().payOut(),
          () -> ends.match(item.name(), List.of(order.get().payOut())));
    } else if (facts.isEmpty()) {
      assign(item, shortChanged(item));
    } else {
      assign(
          item,
          facts.stream()
              .map(Fact::owner)
              .max(Comparator.comparingLong(owner -> claim(owner, item)))
              .orElseThrow());
    }
  }

  private void placeBatch(OpenItem item, BankBooking batch, List<OpenItem> open) {
    List<String> notices =
        open.stream()
            .filter(one -> one.kind() == ItemKind.UNCONFIRMED)
            .filter(
                one -> batch.details().stream().anyMatch(detail -> detail.amount() == one.amount()))
            .map(OpenItem::name)
            .toList();
    if (notices.size() == batch.details().size()) {
      decide("match " + item + " " + notices, () -> ends.match(item.name(), notices));
    } else {
      BankBooking part = batch.details().get(0);
      String owner =
          bank.truth
              .facts()
              .filter(one -> one.payment().equals(part))
              .findFirst()
              .orElseThrow()
              .owner();
      decide(
          "assign " + part.amount() + " of " + item,
          () -> ends.assign(item.name(), owner, part.amount()));
    }
  }

  private Placed current(Placed order) {
    return OrderBook.of(books.money).find(order.payOut()).orElseThrow();
  }

  private boolean isDebited(Placed order) {
    return current(order).progress().isDebited();
  }

  private static boolean awaits(Placed order, OpenItem item) {
    return item.amount() < 0 ? order.progress().awaitsDebit() : !order.progress().isCredited();
  }

  /** The bank's payments of the item's amount that its party does not contradict. */
  private List<Fact> candidates(OpenItem item) {
    Counterparty stated = item.party();
    return bank.truth
        .facts()
        .filter(one -> one.isBooked() && one.payment().signed() == item.amount())
        .filter(one -> item.amount() > 0 || one.order().filter(this::isDebited).isEmpty())
        .filter(
            one ->
                stated.account().isEmpty()
                    || stated.account().equals(one.payment().party().account()))
        .filter(one -> stated.bic().isEmpty() || stated.bic().equals(one.payment().party().bic()))
        .toList();
  }

  /** The member whose return was credited with less than its pacs.004 had said. */
  private String shortChanged(OpenItem item) {
    return bank.truth
        .facts()
        .filter(
            one ->
                one.order().isPresent()
                    && one.owned() - one.order().get().order().amount() == item.amount())
        .findFirst()
        .orElseThrow(() -> new AssertionError("the bank knows nothing of " + item))
        .owner();
  }

  /** Ranks the possible owners: first a member whose balance is off by the item's sign. */
  private long claim(String owner, OpenItem item) {
    if (owner.equals(ModelTruth.NETWORK)) {
      return 1;
    }
    long unpaid =
        unpaid().stream()
            .filter(one -> one.order().payee().member().equals(owner))
            .mapToLong(one -> one.order().amount())
            .sum();
    return (bank.truth.share(owner) - unpaid - ModelRun.worth(books, owner))
        * Long.signum(item.amount());
  }

  /** Orders that the bank will never debit, and whose money is not back yet. */
  private List<Placed> unpaid() {
    return bank.truth.orders().stream()
        .filter(
            order -> bank.truth.facts().noneMatch(one -> one.order().equals(Optional.of(order))))
        .map(this::current)
        .filter(order -> order.state() != OrderState.REJECTED)
        .toList();
  }

  private void rejectUnpaid() {
    for (Placed order : unpaid()) {
      decide(
          "reject " + order.payOut(), () -> new OrderDecisions(books.money).reject(order, "anna"));
    }
  }
}
