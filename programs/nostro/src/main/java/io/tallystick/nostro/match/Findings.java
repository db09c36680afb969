package io.tallystick.nostro.match;

import io.tallystick.base.Lazy;
import io.tallystick.nostro.message.Counterparty;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Derives the open items from the books of a nostro account. */
public final class Findings {
  private final NostroBooks books;
  private final String nostro;
  private final UnaryOperator<String> names;
  private final Predicate<BankPayment> isOverdue;
  private final Set<BankPayment> toReverse;
  private final Lazy<Set<Long>> bookedAmounts;

  /**
   * The open items of these books.
   *
   * @param nostro short name, which begins every key
   * @param names turns a key into a name for commands
   */
  public Findings(NostroBooks books, String nostro, UnaryOperator<String> names) {
    this.books = books;
    this.nostro = nostro;
    this.names = names;
    this.isOverdue = books.overdue();
    this.toReverse = books.decided().toReverse().keySet();
    this.bookedAmounts =
        new Lazy<>(
            () ->
                books.payments().stream()
                    .filter(one -> one.place() != Place.HELD)
                    .map(BankPayment::amount)
                    .collect(Collectors.toSet()));
  }

  /** Faults of statements first, then payments in the order of booking. */
  public List<Finding> all() {
    List<Finding> all = new ArrayList<>();
    books.days().faults().forEach((day, fault) -> all.add(of(day, fault)));
    for (Statement statement : books.statements()) {
      if (books.isInterrupted(statement)) {
        StatementHead head = statement.head();
        String what = "the load of " + head.name() + " was interrupted: load it again";
        long missing = head.closing() - statement.closing();
        all.add(fault(books.loadKey(statement), ItemKind.INCOMPLETE, head.closed(), missing, what));
      }
    }
    for (Dispute dispute : books.openDisputes()) {
      String what =
          books.endOf(dispute.key()).isPresent()
              ? "accepted, load its file again: " + dispute.what()
              : dispute.what();
      all.add(fault(dispute.key(), dispute.kind(), dispute.day(), dispute.amount(), what));
    }
    books
        .payments()
        .forEach(payment -> kind(payment).ifPresent(kind -> all.add(of(payment, kind))));
    return all;
  }

  private Finding of(LocalDate day, BookingDays.Fault fault) {
    Statement statement = fault.statement();
    String key =
        fault.kind() == ItemKind.GAP
            ? nostro + "/gap/" + statement.number() + '/' + statement.gapBookings().size()
            : books.dayKey(day);
    OpenItem item =
        fault(key, fault.kind(), day, books.days().balances().get(day).gap(), fault.what()).item();
    return new Finding(item, key, Optional.empty(), OptionalInt.of(statement.number()));
  }

  /**
   * A held notice was a repeat if its day's statements have no line left for it. Without an equal
   * payment that it could repeat, it waits until they are known to be complete.
   */
  private boolean isWaiting(BankPayment held) {
    return !isOverdue.test(held)
        || (!held.isDropped()
            && books.days().mayGrow(held.day())
            && !bookedAmounts.get().contains(held.amount()));
  }

  private Finding fault(String key, ItemKind kind, LocalDate day, long amount, String what) {
    return Finding.fault(names.apply(key), key, kind, day, amount, what);
  }

  Optional<ItemKind> kind(BankPayment payment) {
    Place place = payment.place();
    if (place == Place.BATCH || payment.amount() == 0 || toReverse.contains(payment)) {
      return Optional.empty();
    }
    if (!place.isBooked()) {
      if (payment.isStated()) {
        return Optional.of(ItemKind.HELD_LINE);
      }
      return place == Place.HELD && isWaiting(payment)
          ? Optional.of(ItemKind.HELD_NOTICE)
          : Optional.empty();
    }
    if (isOverdue.test(payment)) {
      return Optional.of(ItemKind.UNCONFIRMED);
    }
    return place == Place.SUSPENSE ? Optional.of(ItemKind.UNIDENTIFIED) : Optional.empty();
  }

  private Finding of(BankPayment payment, ItemKind kind) {
    Placement placement = payment.placement();
    boolean isOfMember = placement.place().isOpen() || placement.place().isOfMember();
    boolean isUnconfirmed = kind == ItemKind.UNCONFIRMED;
    String why =
        payment.isDropped()
            ? "booked twice, or dropped by the bank: "
            : "not on its day's statement: ";
    OpenItem item =
        new OpenItem(
            names.apply(payment.key()),
            kind,
            payment.day(),
            payment.amount(),
            Counterparty.UNKNOWN,
            "",
            (isUnconfirmed ? why : "") + describe(payment),
            isOfMember ? placement.subject() : "",
            isUnconfirmed || placement.isAlarm(),
            /* disputed= */ 0);
    return new Finding(item, payment.key(), Optional.of(payment));
  }

  /** Describes a payment, with its payer's name and a value date that it waits for. */
  public static String describe(BankPayment payment) {
    Placement placement = payment.placement();
    String what =
        placement.remark().isEmpty()
            ? describe(placement, payment.amount() > 0)
            : placement.remark();
    String party = payment.first().payer().name();
    String valueDate = placement.valueDate().map(date -> ", value date " + date).orElse("");
    return (party.isEmpty() ? what : what + ", " + party) + valueDate;
  }

  /** Describes any payment with this placement. */
  public static String describe(Placement placement, boolean isCredit) {
    String subject = placement.subject();
    return switch (placement.place()) {
      case PAID_IN -> "pay-in of " + subject;
      case ASSIGNED -> "assigned to " + subject;
      case NETWORK -> "assigned to the network";
      case ORDER -> (isCredit ? "order returned: " : "order executed: ") + subject;
      case OFFSET -> "matched with another entry";
      case TYPED -> "matched with a manual pay-in or draw";
      case CLOSED -> "closed by operators";
      case BATCH -> "batch";
      case SWEEP -> isCredit ? "swept back" : "swept out";
      case VOID -> "dismissed, but a statement has it";
      case HELD -> "possible duplicate of another report";
      case SUSPENSE -> {
        if (!subject.isEmpty()) {
          yield "possible duplicate of a manual pay-in of " + subject;
        }
        yield isCredit ? "unidentified credit" : "debit without an order";
      }
    };
  }
}
