package io.tallystick.nostro.booking;

import io.tallystick.nostro.booking.EntryClassifier.Decision;
import io.tallystick.nostro.event.entry.CreditRequest;
import io.tallystick.nostro.event.entry.EntryNote;
import io.tallystick.nostro.event.entry.EntryNote.Purpose;
import io.tallystick.nostro.event.entry.EntryNote.Wording;
import io.tallystick.nostro.item.ExcludedPayments;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.LineRule;
import io.tallystick.nostro.match.Payer;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.ReversalRule;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.match.Verdict;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.DebtRules;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.register.DuplicateCredits;
import io.tallystick.nostro.register.MoneyRows;
import io.tallystick.nostro.register.Register;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Posting;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/** Books the entries of one nostro account according to the verdicts on them. */
final class EntryBook {
  private static final int TEXT_MAX = 140;

  private final EntryBatch batch;
  private final ReversalRule reversals;
  private final EntryClassifier classifier;
  private final ForgottenEntries forgotten;
  private final Map<Long, String> suspended;
  private final LocalDate today;
  private final FormerPayments former;
  private final PaymentMoves moves;
  private final ValueDates valueDates;

  /** Receives each payment with its newest report. */
  private BiConsumer<BankPayment, Report> listener = (payment, report) -> {};

  /** Why new pay-ins go into suspense; empty if they go to their members. */
  private Optional<String> caution = Optional.empty();

  /**
   * Where a report belongs.
   *
   * @param statement the number of the statement that has it as a line; 0 for none
   * @param line its position in that statement, from 1
   * @param batch the key of the batch that has it as a detail; empty for none
   */
  record Position(int statement, int line, String batch) {
    static final Position NONE = new Position(0, 0, "");
  }

  /**
   * A book that puts the entries in {@code suspended} into suspense, with the reasons given.
   *
   * @param today in the account's time zone
   */
  EntryBook(EntryBatch batch, BankTables tables, Map<Long, String> suspended, LocalDate today) {
    Register register = batch.register();
    NostroAccount account = register.account();
    DebtRules debts = account.money().debts();
    DuplicateCredits duplicates = new DuplicateCredits(account, one -> !register.isMatched(one));
    MoneyRows.Guard guard =
        (member, amount, row) -> duplicates.supersede(member, amount, CreditRequest::isPayIn, row);
    this.batch = batch;
    this.suspended = suspended;
    this.today = today;
    this.former = new FormerPayments(account, tables, register.firstNs());
    this.reversals = new ReversalRule(register.books());
    this.classifier = new EntryClassifier(register, duplicates, reversals);
    this.forgotten = new ForgottenEntries(account, tables);
    this.moves = new PaymentMoves(batch, new MoneyRows(account, debts, guard));
    this.valueDates = new ValueDates(batch, moves, classifier, suspended, today);
    batch.afterFlush(forgotten::readAgain);
    batch.afterFlush(debts::readAgain);
    batch.afterFlush(duplicates::readAgain);
  }

  ValueDates valueDates() {
    return valueDates;
  }

  void listen(BiConsumer<BankPayment, Report> to) {
    listener = to;
  }

  void caution(Optional<String> why) {
    caution = why;
  }

  /** Books an entry and, if it is a batch, its details according to the verdicts on them. */
  void book(ReportedEntry entry, Verdict verdict, Position position, IntFunction<Verdict> details) {
    boolean isReleased = verdict.kind() == Verdict.Kind.RELEASE;
    BankPayment payment =
        verdict
            .payment()
            .map(known -> repeat(known, entry, position, isReleased || isToPlace(known, entry)))
            .orElseGet(() -> add(entry, verdict.kind(), position));
    split(payment, entry, details);
  }

  /** Books the details that a batch still lacks. */
  void split(BankPayment payment, ReportedEntry entry, IntFunction<Verdict> verdicts) {
    if (payment.unsplit() == 0) {
      return;
    }
    Position position = new Position(0, 0, payment.key());
    int done = payment.parts().size();
    long rest = entry.details().stream().skip(done).mapToLong(Report::amount).sum();
    if (rest == payment.unsplit()) {
      for (int at = done; at < entry.details().size(); at++) {
        batch.flushIfFull();
        book(entry.detail(at), verdicts.apply(at), position, detail -> Verdict.NEW);
      }
    } else if (entry.report().source() == Source.STATEMENT) {
      Report report =
          Report.of(Source.STATEMENT, payment.unsplit(), entry.reported(), Payer.SEVERAL);
      Placement open = Placement.alarm("", "rest of a batch whose load was interrupted");
      EntryNote note =
          new EntryNote(
              batch.nextKey(), open, report, entry.reported(), 0, 0, payment.key(), Wording.NONE);
      moves.add(note, "", entry.number());
      batch.count(Purpose.OPEN);
    }
  }

  private BankPayment add(ReportedEntry entry, Verdict.Kind kind, Position position) {
    Optional<String> alarm = alarm(entry.report());
    boolean isNew = kind == Verdict.Kind.NEW && alarm.isEmpty();
    boolean isAlone = isNew && readsLedger(entry);
    if (isAlone) {
      batch.flush();
    }
    String key = batch.nextKey();
    Decision decision =
        isNew ? decide(entry, key).from(entry.report().forwardTo(today)) : hold(entry, alarm);
    BankPayment payment =
        moves.add(note(key, decision.placement(), entry, position), text(entry), entry.number());
    finish(payment, decision, entry);
    trace(payment, entry);
    listener.accept(payment, entry.report());
    if (isAlone) {
      batch.flush();
    }
    return payment;
  }

  private boolean readsLedger(ReportedEntry entry) {
    return classifier.readsLedger(entry.entry()) || forgotten.concerns(entry);
  }

  private void trace(BankPayment payment, ReportedEntry entry) {
    forgotten
        .row(entry, payment, batch::nextKey)
        .ifPresent(row -> batch.add(List.of(row), entry.number()));
  }

  private Decision decide(ReportedEntry entry, String key) {
    if (suspended.containsKey(entry.number())) {
      return Decision.refused(suspended.get(entry.number()));
    }
    if (!entry.details().isEmpty()) {
      return Decision.BATCH;
    }
    Decision decision =
        forgotten
            .decide(entry, key)
            .orElseGet(() -> classifier.decide(entry.entry(), entry.report(), key));
    return decision.purpose() == Purpose.PAY_IN && caution.isPresent()
        ? Decision.alarm(decision.placement().subject(), caution.get())
        : decision;
  }

  /** Why only operators may book a report; empty if statements may decide that. */
  private Optional<String> alarm(Report report) {
    return former
        .nameOf(report)
        .map(name -> "possibly booked under the account's former name " + name);
  }

  private Decision hold(ReportedEntry entry, Optional<String> alarm) {
    String member = classifier.payer(entry.entry(), entry.report()).orElse("");
    return Decision.of(
        Purpose.HELD, new Placement(Place.HELD, member, alarm.orElse(""), alarm.isPresent()));
  }

  /** Applies a placed payment to its order, or to the payment that it cancels. */
  private void finish(BankPayment payment, Decision decision, ReportedEntry entry) {

    decision.opposite().stream()
        .flatMap(opposite -> ReversalRule.holders(opposite).stream())
        .forEach(opposite -> cancel(opposite, decision.placement().subject(), entry));
    Wording wording = Wording.of(entry.entry());
    decision
        .order()
        .ifPresent(order -> moves.step(payment, order, entry.reported(), wording, entry.number()));
    batch.count(decision.purpose());
    reversals.add(payment);
  }

  private void cancel(BankPayment opposite, String group, ReportedEntry entry) {
    String member = EntryClassifier.member(opposite).orElse("");
    if (opposite.place() == Place.TYPED && opposite.placement().isForward()) {
      moves.move(opposite, opposite.placement(), opposite.placement().atOnce(), "", entry.number());
    }
    Placement from =
        opposite.place() == Place.TYPED
            ? Placement.of(Place.PAID_IN, member)
            : opposite.placement();
    String what =
        opposite.place() == Place.PAID_IN
            ? "pay-in of " + member + ", reversed"
            : "reversed by the bank";
    Placement to =
        Placement.of(Place.OFFSET, group)
            .because(opposite.first().isReversal() ? "reversal" : what);
    moves.move(opposite, from, to, text(entry), entry.number());
  }

  private BankPayment repeat(
      BankPayment payment, ReportedEntry entry, Position position, boolean isToPlace) {
    List<BankPayment> redated = valueDates.redated(payment, entry.report());
    boolean isAlone = (isToPlace && readsLedger(entry)) || !redated.isEmpty();
    if (isAlone) {
      batch.flush();
    }
    EntryNote note = note(payment.key(), payment.placement(), entry, position);
    batch.record(batch.records().repeat(payment, note, batch.nextKey()), entry.number());
    listener.accept(payment, entry.report());
    redated.forEach(one -> valueDates.redate(one, entry.report().forwardTo(today), entry.number()));
    if (isToPlace) {
      place(payment, entry);
    }
    trace(payment, entry);
    reversals.add(payment);
    if (isAlone) {
      batch.flush();
    }
    return payment;
  }

  /**
   * Whether a further report decides where the money goes: a line confirms a held notice, or a
   * report names the payer or order of money that is in suspense for lack of one.
   */
  private boolean isToPlace(BankPayment payment, ReportedEntry entry) {
    boolean confirms = entry.report().source() == Source.STATEMENT && payment.awaitsStatement();
    if (payment.place() == Place.HELD) {
      return confirms && !payment.placement().isAlarm();
    }
    return isUnplaced(payment)
        && entry.details().isEmpty()
        && (confirms || payment.sharesReference(entry.report()));
  }

  private boolean isUnplaced(BankPayment payment) {
    return payment.placement().atOnce().equals(Placement.SUSPENSE)
        && !payment.isMoved()
        && !batch.register().isFormer(payment);
  }

  /** Places money in suspense by the line of another statement. */
  void identify(BankPayment payment, ReportedEntry line) {
    if (isUnplaced(payment) && line.details().isEmpty()) {
      repeat(payment, line, Position.NONE, /* isToPlace= */ true);
      batch.flushIfFull();
    }
  }

  /** Settles by itself, since debts and orders are read from the ledger. */
  void reverse(BankPayment payment, LocalDate day) {
    batch.flush();
    long number = PaymentMoves.number(payment);
    String bank = batch.register().account().bank();
    for (Posting row :
        ExcludedPayments.reversal(
            batch.register(), payment, day, batch.nextKey(), suspended.containsKey(number))) {
      if (row.movement().debit().equals(bank) || row.movement().credit().equals(bank)) {
        batch.record(row, number);
      } else {
        batch.add(List.of(row), number);
      }
    }
    batch.flush();
  }

  private void place(BankPayment payment, ReportedEntry entry) {
    Decision decision = decide(entry, payment.key()).from(payment.forwardTo(today));
    if (!decision.placement().equals(payment.placement())) {
      moves.move(payment, payment.placement(), decision.placement(), text(entry), entry.number());
      finish(payment, decision, entry);
    }
  }

  /** Books held lines once no unconfirmed notice is left that they may repeat. */
  void releaseLines() {
    List<BankPayment> notices =
        batch.books().awaitingStatement().stream()
            .filter(one -> one.place() != Place.HELD)
            .toList();
    for (BankPayment line : batch.books().heldLines()) {
      if (!line.placement().isAlarm()
          && notices.stream().noneMatch(one -> LineRule.mayConfirm(one, line.first()))) {
        batch.flushIfFull();
        long number = PaymentMoves.number(line);
        String member = suspended.containsKey(number) ? "" : line.placement().subject();
        Decision decision = classifier.payIn(member, line.first()).from(line.forwardTo(today));
        moves.move(line, line.placement(), decision.placement(), "", number);
        batch.count(decision.purpose());
      }
    }
  }

  private EntryNote note(String key, Placement placement, ReportedEntry entry, Position position) {
    return new EntryNote(
        key,
        placement,
        entry.report(),
        entry.reported(),
        position.statement(),
        position.line(),
        position.batch(),
        batch.register().account().nostro().use() == Nostro.Use.FX
            ? Wording.withReferences(entry.entry())
            : Wording.of(entry.entry()));
  }

  private static String text(ReportedEntry entry) {
    return EntryNote.line(entry.entry().text(), TEXT_MAX);
  }
}
