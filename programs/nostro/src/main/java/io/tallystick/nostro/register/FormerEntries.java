package io.tallystick.nostro.register;

import io.tallystick.nostro.event.entry.EntryNote.Purpose;
import io.tallystick.nostro.event.entry.FormerEntryBooked;
import io.tallystick.nostro.event.entry.FormerItemEnded;
import io.tallystick.nostro.event.entry.FormerReferenceStored;
import io.tallystick.nostro.event.entry.FormerStatementBooked;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Hashes;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.Payer;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.ReferenceSet;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.match.Statement;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Settled;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * Reads the entries, statements and decisions of releases that identified a payment by its
 * reference. Their statements do not list their lines: a line belongs to the next statement that
 * was recorded for its day.
 */
public final class FormerEntries {

  private static final Set<Purpose> OF_MEMBERS =
      Set.of(Purpose.PAY_IN, Purpose.PERHAPS_TYPED, Purpose.PAY_IN_TAKEN_BACK);

  private final NostroAccount account;
  private final NostroBooks books;
  private final UnaryOperator<Payer> payers;
  private final Map<String, List<BankPayment>> linesByDay = new TreeMap<>();

  /** Batches by the keys of their details, which are booked after them. */
  private final Map<String, BankPayment> batches = new TreeMap<>();

  private final Set<BankPayment> open = new LinkedHashSet<>();

  /** Pay-ins that are not reversed, by member and amount. */
  private final Map<String, Deque<BankPayment>> payIns = new TreeMap<>();

  /** The part of a snapshot on which later rows of those releases depend. */
  record Saved(
      Map<String, List<BankPayment>> linesByDay,
      Map<String, BankPayment> batches,
      Set<BankPayment> open,
      Map<String, Deque<BankPayment>> payIns) {}

  FormerEntries(NostroAccount account, NostroBooks books, UnaryOperator<Payer> payers) {
    this.account = account;
    this.books = books;
    this.payers = payers;
  }

  boolean wasOpen(BankPayment payment) {
    return open.contains(payment);
  }

  BankPayment entry(Settled row, FormerEntryBooked entry) {
    Purpose purpose = entry.purpose();
    String key = entry.key();
    String subject = entry.subject();
    LocalDate reported = entry.reported();
    Report report = report(row, entry);
    BankPayment payment =
        new BankPayment(key, report, placement(purpose, subject), reported, row.timestampNs());
    books.add(payment);
    if (batches.containsKey(key)) {
      batches.get(key).addPart(payment);
    } else if (payment.first().source() == Source.STATEMENT) {
      linesOf(reported).add(payment);
    }
    String payIn = subject + '/' + Math.abs(payment.amount());
    switch (purpose) {
      case OPEN, PERHAPS_TYPED -> open.add(payment);
      case BATCH -> findDetails(payment);
      case PAY_IN -> payIns.computeIfAbsent(payIn, one -> new ArrayDeque<>(1)).add(payment);
      case PAY_IN_TAKEN_BACK -> reverse(payIns.getOrDefault(payIn, new ArrayDeque<>()), payment);
      default -> {}
    }
    return payment;
  }

  private static void reverse(Deque<BankPayment> credits, BankPayment reversal) {
    if (!credits.isEmpty()) {
      BankPayment credit =
          credits.stream()
              .filter(one -> one.sharesReference(reversal.first()))
              .findFirst()
              .orElseGet(credits::getLast);
      credits.remove(credit);
      credit.move(Placement.closed("pay-in of " + credit.placement().subject()), 0);
    }
  }

  private List<BankPayment> linesOf(LocalDate day) {
    return linesByDay.computeIfAbsent(day.toString(), any -> new ArrayList<>());
  }

  private void findDetails(BankPayment batch) {
    for (Settled part : account.findNumbered(number -> account.ids().part(batch.key(), number))) {
      String key = FormerReferenceStored.of(part).key();
      batches.put(key, batch);
      books.payment(key).ifPresent(batch::addPart);
    }
  }

  /** Account and BIC are left out: they may be those of the payer's bank. */
  private Report report(Settled row, FormerEntryBooked entry) {
    Purpose purpose = entry.purpose();
    long amount = purpose == Purpose.BATCH ? row.data().data64() : row.movement().amount();
    Optional<LocalDate> reported = Optional.of(entry.reported());
    String member = OF_MEMBERS.contains(purpose) ? entry.subject() : "";
    Payer payer = new Payer(0, 0, entry.wording().party().name(), member);
    return new Report(
        isLine(row) ? Source.STATEMENT : Source.NOTICE,
        row.movement().credit().equals(account.bank()) ? amount : -amount,
        Report.UNDATED,
        Report.day(entry.valueDate().or(() -> isLine(row) ? reported : Optional.empty())),
        Report.day(reported),
        new ReferenceSet(
            Hashes.of(entry.wording().bankReference()),
            Hashes.of(entry.uetr()),
            LongStream.empty()),
        purpose == Purpose.BATCH ? Payer.SEVERAL : payers.apply(payer),
        purpose == Purpose.PAY_IN_TAKEN_BACK,
        0);
  }

  /** {@code user_data_32} is 1 for a statement's line, and 2 for a notice. */
  private static boolean isLine(Settled row) {
    return row.data().data32() == 1;
  }

  private static Placement placement(Purpose purpose, String subject) {
    return switch (purpose) {
      case PAY_IN -> Placement.of(Place.PAID_IN, subject);
      case ORDER_EXECUTED, ORDER_RETURNED -> Placement.of(Place.ORDER, subject);
      case PAY_IN_TAKEN_BACK -> Placement.closed("pay-in reversed: " + subject);
      case BATCH -> Placement.BATCH;
      default -> Placement.of(Place.SUSPENSE, subject);
    };
  }

  /**
   * A row with a day pairs a notice with a line; other rows of its code only record a reference.
   */
  void pair(FormerReferenceStored reference) {
    if (reference.confirmed().isEmpty() || batches.containsKey(reference.key())) {
      return;
    }
    Optional<BankPayment> found = books.payment(reference.key());
    if (found.isPresent() && found.get().first().source() == Source.NOTICE) {
      BankPayment notice = found.get();
      LocalDate day = reference.confirmed().get();
      notice.add(Report.of(Source.STATEMENT, notice.amount(), day, notice.first().payer()));
      linesOf(day).add(notice);
    }
  }

  void statement(FormerStatementBooked booked, long timestampNs) {
    List<BankPayment> lines =
        Optional.ofNullable(linesByDay.remove(booked.closed().toString())).orElse(List.of());
    Statement statement = books.add(booked.head(lines.size()), List.of(), timestampNs);
    for (BankPayment line : lines) {
      Report first = line.first();
      statement.add(
          line,
          first.source() == Source.STATEMENT
              ? first
              : Report.of(Source.STATEMENT, line.amount(), booked.closed(), first.payer()));
    }
  }

  /** Ends an open item. Returns the manual pay-in or draw that it is matched with. */
  Optional<String> decision(FormerItemEnded ended) {
    Optional<BankPayment> item = books.payment(ended.entry()).filter(one -> one.moves() == 0);
    if (item.isEmpty()) {
      return Optional.empty();
    }
    if (ended.member().isPresent()) {
      item.get().move(Placement.of(Place.ASSIGNED, ended.member().get()), 1);
      return Optional.empty();
    }
    String typed = KeyedIds.hex(ended.matched());
    item.get().move(ManualPayIn.placement(typed, item.get().placement().subject()), 1);
    return Optional.of(typed);
  }

  /** Removes payments that the books have dropped. */
  void forget(Set<BankPayment> dropped) {
    open.removeIf(dropped::contains);
    batches.values().removeIf(dropped::contains);
    linesByDay.values().forEach(lines -> lines.removeIf(dropped::contains));
    payIns.values().forEach(credits -> credits.removeIf(dropped::contains));
    payIns.values().removeIf(Deque::isEmpty);
  }

  Saved saved() {
    return new Saved(linesByDay, batches, open, payIns);
  }

  void restore(Saved saved) {
    linesByDay.putAll(saved.linesByDay());
    batches.putAll(saved.batches());
    open.addAll(saved.open());
    payIns.putAll(saved.payIns());
  }
}
