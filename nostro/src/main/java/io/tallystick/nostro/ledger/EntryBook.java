package io.tallystick.nostro.ledger;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.nostro.ledger.EntryNote.Purpose;
import io.tallystick.nostro.match.ReportedBefore;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.ReportKind;
import io.tallystick.nostro.message.Side;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Books entries of one nostro account, each as one chain: its references, which fail the chain if
 * one is already known; the entry itself; and the member's money.
 */
public final class EntryBook {
  private static final int ATTEMPTS_MAX = 5;

  private final Ledger ledger;
  private final MemberMoney money;
  private final Nostro nostro;
  private final BankAccounts accounts;
  private final BankIds ids;
  private final BookedEntries booked;
  private final OrderBook orders;
  private final TypedPayIns typed;
  private final EntryClassifier classifier;

  /** Debts of members in minor units, cached since the last {@link #readAgain}. */
  private final Map<String, Long> debts = new HashMap<>();

  /** Result of booking an entry: its note, and whether an earlier report already contained it. */
  public record Booked(EntryNote note, boolean isRepeated) {}

  /**
   * Source of an entry.
   *
   * @param position identifies an entry without a reference by its statement and position
   * @param day of the statement, or on which the notice is read
   */
  public record Report(ReportKind kind, String position, LocalDate day) {
    private Report part(int number) {
      return new Report(kind, position + '.' + number, day);
    }
  }

  /**
   * An entry with the rows that book it.
   *
   * @param references how many rows stand before the entry's own
   */
  record Draft(
      BankEntry entry, Report report, EntryNote note, List<Posting> chain, int references) {}

  public EntryBook(Ledger ledger, MemberMoney money, BankTables tables, Nostro nostro) {
    this.ledger = ledger;
    this.money = money;
    this.nostro = nostro;
    this.accounts = new BankAccounts(money.program());
    this.ids = new BankIds(money.program());
    ledger.open(accounts.of(nostro));
    this.booked = new BookedEntries(ledger, ids, accounts, nostro);
    this.orders = new OrderBook(ledger, money);
    this.typed = new TypedPayIns(ledger, money, nostro);
    this.classifier = new EntryClassifier(tables, nostro, booked, orders, typed);
  }

  /**
   * Books an entry unless it is already booked. Ignores pending entries.
   *
   * @return one result, or one for each payment of a batch
   */
  public List<Booked> book(BankEntry entry, Report report) {
    if (!entry.isBooked()) {
      return List.of();
    }
    return entry.details().isEmpty() ? List.of(bookOne(entry, report)) : bookBatch(entry, report);
  }

  /**
   * Books a batch either as one entry or as its payments, whichever was reported first. Its own row
   * stands before the payments, so that the same file completes them after a failure.
   */
  private List<Booked> bookBatch(BankEntry entry, Report report) {
    Booked batch = bookOne(entry, report);
    String key = batch.note().key();
    if (batch.note().purpose() != Purpose.BATCH) {
      return List.of(batch);
    }
    Optional<Settled> stated = ledger.find(ids.explained(key));
    List<Booked> all = new ArrayList<>();
    for (int number = 0; number < entry.details().size(); number++) {
      BankEntry detail = entry.details().get(number);
      Report place = report.part(number);
      Optional<Settled> part = ledger.find(ids.part(key, number));
      if (part.isPresent()) {
        all.add(repeat(part.get().note(), detail, place));
        continue;
      }
      Booked booked = bookOne(detail, place);
      String partKey = booked.note().key();
      submitAlone(Posting.of(ids.part(key, number), Codes.BANK_REFERENCE, none()).with(partKey));
      stated.ifPresent(pair -> submitAlone(explained(partKey, pair.data().data64())));
      all.add(booked);
    }
    return all;
  }

  /** Forgets what others may have changed in the ledger since it was read. */
  void readAgain() {
    typed.readAgain();
    debts.clear();
  }

  /**
   * Whether an entry can be booked independently of others: it is not a return, reversal or batch,
   * and does not repeat a report of the other kind.
   */
  boolean isIndependent(BankEntry entry, ReportKind kind) {
    return entry.isBooked()
        && !entry.isReversal()
        && entry.details().isEmpty()
        && !booked.hasOther(kind, entry.side(), entry.amount())
        && !orders.concerns(nostro, entry);
  }

  /**
   * Rows that record another report of an entry which is known by its first reference; empty if it
   * may be new.
   */
  Optional<List<Posting>> repetition(BankEntry entry, Report report) {
    if (!entry.isBooked() || !entry.details().isEmpty()) {
      return Optional.empty();
    }
    String key = key(entry, report.position());
    Id id = ids.entry(key);
    return booked
        .reportOf(id, entry.side(), entry.amount())
        // The payments of a batch are repeated with it.
        .filter(earlier -> !booked.isBatch(id))
        .map(
            earlier -> {
              List<Posting> rows = new ArrayList<>(references(key, entry));
              if (earlier != report.kind()) {
                rows.add(explained(key, report.day().toEpochDay()));
              }
              return rows;
            });
  }

  /** Pairs an entry with its report of the other kind. */
  private Posting explained(String key, long epochDay) {
    return Posting.of(ids.explained(key), Codes.BANK_REFERENCE, none())
        .with(new UserData(Id.ZERO, epochDay, 0))
        .with(key);
  }

  Draft draft(BankEntry entry, Report report) {
    EntryNote note = decide(entry, report);
    return new Draft(
        entry, report, note, chain(entry, report.kind(), note), entry.uniqueReferences().size());
  }

  /** Remembers an entry that the ledger has just taken. */
  Booked booked(Draft draft) {
    BankEntry entry = draft.entry();
    Id id = ids.entry(draft.note().key());
    booked.add(draft.report().kind(), entry.side(), entry.amount(), id);
    if (draft.note().purpose() == Purpose.BATCH) {
      booked.addBatch(id);
    }
    return new Booked(draft.note(), false);
  }

  private Booked bookOne(BankEntry entry, Report report) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      readAgain();
      Optional<String> known = known(entry, report);
      if (known.isPresent()) {
        return repeat(known.get(), entry, report);
      }
      Draft draft = draft(entry, report);
      RowResult first = ledger.submit(Ops.chain(draft.chain())).join().get(0);
      if (first.isCreated()) {
        return booked(draft);
      }
      Checks.that(
          first.isSettled() || first.result().equals(RowResult.LINKED_EVENT_FAILED),
          "an entry is booked, known, or changed while it was decided");
    }
    throw TallystickException.of(
        ErrorKind.UNAVAILABLE,
        "entry_not_booked",
        "the ledger changed while the entry "
            + key(entry, report.position())
            + " was booked; read the file again");
  }

  private Optional<String> known(BankEntry entry, Report report) {
    String key = key(entry, report.position());
    if (ledger.find(ids.entry(key)).isPresent()) {
      return Optional.of(key);
    }
    Optional<String> paired =
        entry.uniqueReferences().isEmpty()
            ? booked.withReference(entry.side(), entry.amount(), report.position())
            : Optional.empty();
    return paired.or(() -> new ReportedBefore(booked).find(entry, report.kind()));
  }

  private String key(BankEntry entry, String position) {
    List<String> references = entry.uniqueReferences();
    return nostro.name()
        + '/'
        + (references.isEmpty()
            ? position
            : entry.side() + "/" + entry.amount() + '/' + references.get(0));
  }

  /** Records additional references, and the match of a notice with a statement. */
  private Booked repeat(String key, BankEntry entry, Report report) {
    Settled earlier = ledger.find(ids.entry(key)).orElseThrow();
    references(key, entry).forEach(this::submitAlone);
    if (entry.uniqueReferences().isEmpty() && !key.equals(key(entry, report.position()))) {
      // Without it, the same report again would be a new payment.
      submitAlone(reference(key, entry, report.position()));
    }
    EntryNote note = EntryNote.read(earlier.note());
    if (BookedEntries.kindOf(earlier) != report.kind()) {
      long day = report.day().toEpochDay();
      submitAlone(explained(key, day));
      if (note.purpose() == Purpose.BATCH) {
        parts(key).forEach(part -> submitAlone(explained(part, day)));
      }
    }
    return new Booked(note, true);
  }

  /** Keys of a batch's payments. */
  private List<String> parts(String batch) {
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> ledger.find(ids.part(batch, number)))
        .takeWhile(Optional::isPresent)
        .map(part -> part.orElseThrow().note())
        .toList();
  }

  private void submitAlone(Posting row) {
    requireRecorded(ledger.submit(List.of(row)).join().get(0));
  }

  static void requireRecorded(RowResult reference) {
    Checks.that(
        reference.isSettled() || reference.isTakenOtherwise(),
        "a reference is recorded or was before");
  }

  private List<Posting> references(String key, BankEntry entry) {
    return entry.uniqueReferences().stream().map(one -> reference(key, entry, one)).toList();
  }

  private Posting reference(String key, BankEntry entry, String reference) {
    return Posting.of(
            ids.reference(nostro, entry.side(), entry.amount(), reference),
            Codes.BANK_REFERENCE,
            none())
        .with(key);
  }

  private Movement none() {
    return new Movement(accounts.world(nostro), accounts.bank(nostro), 0, nostro.currency());
  }

  private EntryNote decide(BankEntry entry, Report report) {
    EntryClassifier.Decision decision = classifier.decide(entry);
    return EntryNote.of(
        key(entry, report.position()), decision.purpose(), decision.subject(), report.day(), entry);
  }

  private List<Posting> chain(BankEntry entry, ReportKind kind, EntryNote note) {
    List<Posting> chain = new ArrayList<>(references(note.key(), entry));
    boolean isBatch = note.purpose() == Purpose.BATCH;
    Movement movement =
        isBatch
            ? none()
            : new Movement(
                accounts.world(nostro), accounts.bank(nostro), entry.amount(), nostro.currency());
    chain.add(
        Posting.of(
                ids.entry(note.key()),
                Codes.BANK_ENTRY,
                entry.side() == Side.CREDIT ? movement : movement.back())
            .with(new UserData(Id.ZERO, isBatch ? entry.amount() : 0, kind.number()))
            .with(note.write()));
    chain.addAll(members(entry, note));
    return chain;
  }

  /** What the entry moves for members, or into suspense. */
  private List<Posting> members(BankEntry entry, EntryNote note) {
    String reference = "bank " + note.key();
    return switch (note.purpose()) {
      case PAY_IN -> payIn(note, entry.amount(), reference);
      case PAY_IN_TAKEN_BACK -> takeBack(note, entry.amount(), reference);
      case ORDER_EXECUTED, ORDER_RETURNED ->
          orders.entry(nostro, entry, true, note.key()).orElseThrow().rows();
      case BATCH -> List.of();
      case OPEN, PERHAPS_TYPED -> List.of(suspense(entry, note));
    };
  }

  private Posting suspense(BankEntry entry, EntryNote note) {
    Movement in =
        new Movement(
            accounts.world(nostro),
            accounts.suspense(nostro.currency()),
            entry.amount(),
            nostro.currency());
    return Posting.of(
            ids.of("suspense/" + note.key()),
            Codes.BANK_ENTRY,
            entry.side() == Side.CREDIT ? in : in.back())
        .with(note.key());
  }

  private List<Posting> payIn(EntryNote note, long amount, String reference) {
    List<Posting> rows =
        new ArrayList<>(money.payIn(note.subject(), amount, nostro, reference, note.text()));
    if (debt(note.subject()) > 0) {
      // The ledger moves at most the debt.
      rows.add(
          Posting.of(
                  ids.of("repaid/" + note.key()),
                  Codes.BANK_ENTRY,
                  new Movement(
                      money.account(note.subject(), nostro),
                      accounts.owes(note.subject(), nostro.currency()),
                      amount,
                      nostro.currency()))
              .asProbe());
    }
    return rows;
  }

  private long debt(String member) {
    return debts.computeIfAbsent(
        member,
        one -> {
          String owes = accounts.owes(one, nostro.currency());
          return -ledger
              .balances(List.of(owes), Ledger.NOW)
              .getOrDefault(owes, Balances.ZERO)
              .net();
        });
  }

  /** The part that the member has already spent becomes its debt. */
  private List<Posting> takeBack(EntryNote note, long amount, String reference) {
    String member = note.subject();
    String account = money.account(member, nostro);
    Balances balance =
        ledger.balances(List.of(account), Ledger.NOW).getOrDefault(account, Balances.ZERO);
    long own = balance.available() - money.creditLine(member, nostro.currency());
    long missing = Math.max(0, amount - Math.max(0, own));
    List<Posting> rows = new ArrayList<>();
    if (missing > 0) {
      ledger.open(List.of(accounts.debt(member, nostro.currency())));
      rows.add(
          Posting.of(
              ids.of("owed/" + note.key()),
              Codes.BANK_ENTRY,
              new Movement(
                  accounts.owes(member, nostro.currency()), account, missing, nostro.currency())));
    }
    rows.addAll(money.takeBack(member, amount, nostro, reference, note.text()));
    return rows;
  }
}
