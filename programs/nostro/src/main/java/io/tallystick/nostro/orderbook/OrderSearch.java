package io.tallystick.nostro.orderbook;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.message.Amount;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.OrderReturn;
import io.tallystick.nostro.message.OriginalOrder;
import io.tallystick.nostro.message.RecallAnswer;
import io.tallystick.nostro.message.Side;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.order.RecallCase;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.error.ProgramError;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the orders that a message may mean. An order's name and UETR identify it. Its reference
 * counts only together with the amount, since several members may have used it.
 */
final class OrderSearch {
  /** A word of the length of an order's name or UETR. */
  private static final Pattern NAME_IN_TEXT =
      Pattern.compile("(?<![0-9A-Za-z])([0-9A-Z]{16}|[-0-9A-Fa-f]{36})(?![0-9A-Za-z])");

  /**
   * The orders that fit an entry.
   *
   * @param isNamed whether by their names rather than by reference and amount
   */
  record Found(List<Placed> orders, boolean isNamed) {}

  private final OrderBook book;

  OrderSearch(OrderBook book) {
    this.book = book;
  }

  OrderBook book() {
    return book;
  }

  Found ofEntry(Nostro nostro, BankEntry entry) {
    return ofEntry(nostro, entry, /* mayBeReturn= */ true);
  }

  Found ofEntry(Nostro nostro, BankEntry entry, boolean mayBeReturn) {

    if (book.query(OrderIndex::hasNoOrders)) {
      return new Found(List.of(), false);
    }
    List<String> references = new ArrayList<>(entry.references());
    references.add(entry.endToEndId());
    List<String> names = new ArrayList<>(references);
    names.add(entry.uetr());
    names.addAll(entry.identifiers());
    NAME_IN_TEXT.matcher(entry.text()).results().map(MatchResult::group).forEach(names::add);
    List<Placed> named = named(names);
    if (!named.isEmpty()) {
      return new Found(named, true);
    }
    List<Placed> fitting = withReference(references, one -> one.isFrom(nostro) && fits(one, entry));
    List<Placed> own =
        fitting.stream().filter(one -> hasOwnReference(one.order(), references)).toList();
    return new Found(
        own.isEmpty() && !fitting.isEmpty() ? quoted(fitting, entry, mayBeReturn) : own, false);
  }

  private static boolean hasOwnReference(PaymentOrder order, List<String> references) {
    return order.quote().isEmpty()
        || references.stream().map(String::strip).anyMatch(order.sentReference()::equalsIgnoreCase);
  }

  /**
   * Narrows the orders of which an entry has only the quote and the amount. The payee's own
   * payments have the same quote, and so may an order that a recovery has lost.
   */
  private List<Placed> quoted(List<Placed> fitting, BankEntry entry, boolean mayBeReturn) {
    if (entry.side() == Side.CREDIT) {
      return fitting.stream().filter(one -> mayBeReturn || one.progress().awaitsCredit()).toList();
    }
    if (book.forgotten().isRecoveryRecent()) {
      return List.of();
    }
    List<Placed> undebited = fitting.stream().filter(one -> one.progress().awaitsDebit()).toList();
    return undebited.isEmpty() ? fitting : undebited;
  }

  private static boolean fits(Placed placed, BankEntry entry) {
    PaymentOrder order = placed.order();
    if (order.isContradictedBy(entry.counterparty())) {
      return false;
    }
    if (entry.side() == Side.DEBIT) {
      // A UETR of this order would have named it.
      return entry.amount() == order.amount() && entry.uetr().isEmpty();
    }
    return entry.amount() == order.amount()
        || (placed.progress().awaitsCredit() && entry.amount() == placed.progress().refunded());
  }

  /** Why an entry must wait for a person although it fits only this order; empty if it need not. */
  static Optional<String> doubt(
      Nostro nostro, BankEntry entry, boolean isReturn, Placed placed, boolean isNamed) {
    if (!placed.isFrom(nostro)) {
      return Optional.of("names an order from another account");
    }
    if (entry.amount() == 0) {
      return Optional.of("names an order, but moves nothing");
    }
    if (entry.side() == Side.CREDIT) {
      // A member may pay in under the reference of a pay-out.
      return isNamed || isReturn || placed.progress().awaitsCredit()
          ? Optional.empty()
          : Optional.of("pay-in, or the return of an order");
    }
    if (entry.isReversal()) {
      return Optional.of("reverses a credit for an order");
    }
    return placed.order().isContradictedBy(entry.counterparty())
        ? Optional.of("names an order, but another payee")
        : Optional.empty();
  }

  /** The amounts that the order of a return may have had. */
  static List<Amount> amounts(OrderReturn returned) {
    return List.of(
        new Amount(returned.amount(), returned.currency()),
        new Amount(returned.amount() + returned.charges(), returned.currency()));
  }

  /**
   * The orders that fit a pacs.002 or pacs.004.
   *
   * @param amounts tried if the message does not state the order's amount
   */
  List<Placed> ofAnswer(OriginalOrder original, List<Amount> amounts) {
    book.catchUp();
    List<Placed> named = named(List.of(original.instruction(), original.uetr()));
    if (!named.isEmpty()) {
      return named;
    }
    if (hasName(original)) {
      // The transaction names an order of someone else, whatever its group says.
      return List.of();
    }
    List<Placed> byReference = withReference(List.of(original.endToEndId()));
    List<Placed> byMessage = named(List.of(original.messageId()));
    if (!byMessage.isEmpty() && !byReference.isEmpty() && !byReference.contains(byMessage.get(0))) {
      return Stream.concat(byMessage.stream(), byReference.stream()).toList();
    }
    if (!byMessage.isEmpty()) {
      return byMessage;
    }
    List<Amount> stated = original.amount().map(List::of).orElse(amounts);
    return byReference.stream()
        .filter(
            one ->
                hasOwnReference(one.order(), List.of(original.endToEndId()))
                    || !book.forgotten().isRecoveryRecent())
        .filter(
            one ->
                stated.contains(new Amount(one.order().amount(), one.order().payee().currency())))
        .toList();
  }

  /** The orders that fit a camt.029. A name or UETR outranks the case id. */
  List<Placed> ofRecall(RecallAnswer answer) {
    List<Placed> fitting = ofAnswer(answer.original(), List.of());
    if (hasName(answer.original())) {
      return fitting;
    }
    Optional<Placed> ofCase =
        numbered(answer.caseId().toUpperCase(Locale.ROOT))
            .flatMap(book::find)
            .filter(order -> RecallCase.number(order.name(), answer.caseId()).isPresent());
    if (ofCase.isEmpty()) {
      return fitting;
    }
    return fitting.isEmpty() || fitting.contains(ofCase.get())
        ? List.of(ofCase.get())
        : Stream.concat(ofCase.stream(), fitting.stream()).toList();
  }

  /** The orders with the reference of an answer that names no order, whatever their amounts. */
  List<Placed> withReferenceOf(OriginalOrder original) {
    return hasName(original) ? List.of() : withReference(List.of(original.endToEndId()));
  }

  private static boolean hasName(OriginalOrder original) {
    return !original.uetr().isEmpty() || OrderName.number(original.instruction()).isPresent();
  }

  Optional<Placed> called(String text, Predicate<Placed> isEligible) {
    book.catchUp();
    List<Placed> orders = named(List.of(text));
    if (orders.isEmpty()) {
      orders = book.find(text).map(List::of).orElseGet(() -> withReference(List.of(text)));
    }
    orders = orders.stream().filter(isEligible).toList();
    if (orders.size() > 1) {
      throw ambiguous(text, orders.stream().map(Placed::payOut).toList());
    }
    return orders.stream().findFirst();
  }

  static TallystickException ambiguous(String text, Collection<String> payOuts) {
    return ProgramError.ORDER_AMBIGUOUS.error(
        "several orders have the reference %s: name one of %s"
            .formatted(text, String.join(", ", payOuts)));
  }

  private List<Placed> named(List<String> names) {
    Map<String, Placed> orders = new LinkedHashMap<>();
    for (String text : names) {
      String name = text.toUpperCase(Locale.ROOT);
      numbered(name)
          .filter(payOut -> !orders.containsKey(payOut))
          .flatMap(book::find)
          .filter(order -> order.name().isNamedBy(name))
          .ifPresent(order -> orders.put(order.payOut(), order));
    }
    return List.copyOf(orders.values());
  }

  /** The pay-out whose number is in a name, however old. */
  private Optional<String> numbered(String name) {
    return OrderName.number(name)
        .flatMap(
            number -> book.query(index -> index.mayLack(number), index -> index.numbered(number)));
  }

  private List<Placed> withReference(List<String> references) {
    return withReference(references, any -> true);
  }

  /** Hundreds of orders may have one quote, so only those that the index admits are looked up. */
  private List<Placed> withReference(List<String> references, Predicate<Placed> isWanted) {
    List<String> payOuts =
        references.stream()
            .filter(reference -> !reference.isEmpty())
            .map(
                text ->
                    book.query(index -> index.mayLack(text), index -> index.withReference(text)))
            .flatMap(List::stream)
            .distinct()
            .toList();
    if (!payOuts.isEmpty()) {
      book.catchUp();
    }
    return payOuts.stream()
        .filter(payOut -> isAdmitted(payOut, isWanted))
        .flatMap(payOut -> book.find(payOut).stream())
        .filter(isWanted)
        .toList();
  }

  private boolean isAdmitted(String payOut, Predicate<Placed> isWanted) {
    return book.query(index -> index.find(payOut))
        .map(records -> book.find(records).filter(isWanted).isPresent())
        .orElse(true);
  }
}
