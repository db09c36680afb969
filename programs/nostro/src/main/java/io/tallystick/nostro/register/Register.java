package io.tallystick.nostro.register;

import io.tallystick.base.Checks;
import io.tallystick.nostro.event.entry.AmountExplained;
import io.tallystick.nostro.event.entry.DayDecided;
import io.tallystick.nostro.event.entry.DisputeEnded;
import io.tallystick.nostro.event.entry.EntryBooked;
import io.tallystick.nostro.event.entry.EntryEvents;
import io.tallystick.nostro.event.entry.EntryMoved;
import io.tallystick.nostro.event.entry.EntryNote;
import io.tallystick.nostro.event.entry.EntryRepeated;
import io.tallystick.nostro.event.entry.FormerEntryBooked;
import io.tallystick.nostro.event.entry.FormerItemEnded;
import io.tallystick.nostro.event.entry.FormerReferenceStored;
import io.tallystick.nostro.event.entry.FormerStatementBooked;
import io.tallystick.nostro.event.entry.LinesStored;
import io.tallystick.nostro.event.entry.NoticeUnconfirmed;
import io.tallystick.nostro.event.entry.StatementBooked;
import io.tallystick.nostro.event.entry.StatementDisputed;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.Findings;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.match.Payer;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import io.tallystick.program.projection.SnapshotFormat;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The books of a nostro account, as the transfers of {@link EntryRows} record them up to a time.
 * They lack what is old and finished, unless they are whole. {@link Registers} reads them. Not
 * thread-safe.
 */
public final class Register implements Projection.State {
  static final SnapshotFormat<Register> FORMAT =
      KryoFormat.ofParts(
              Saved.class, (Register register) -> Stream.of(register.saved()), Register::restore)
          .sharing(Payer.class, Placement.class);

  private final NostroAccount account;
  private final boolean isWhole;
  private final NostroBooks books;
  private final FormerEntries former;
  private final Map<String, Integer> uses = new TreeMap<>();
  private final Set<String> matchedTyped = new TreeSet<>();
  private final Set<String> members = new TreeSet<>();
  private int turns;
  private long firstNs = Long.MAX_VALUE;

  /** Most payments share their payer and placement with others, and so share the objects. */
  private final Map<Payer, Payer> payers = new HashMap<>();

  private final Map<Placement, Placement> placements = new HashMap<>();
  private long atNs;
  private boolean needsReplay;

  private record Saved(
      NostroBooks.Saved books,
      FormerEntries.Saved former,
      Map<String, Integer> uses,
      Set<String> matchedTyped,
      Set<String> members,
      int turns,
      long firstNs) {}

  Register(NostroAccount account, boolean isWhole) {
    this.account = account;
    this.isWhole = isWhole;
    this.books = new NostroBooks(account.nostro());
    this.former = new FormerEntries(account, books, this::shared);
  }

  public NostroAccount account() {
    return account;
  }

  public NostroBooks books() {
    return books;
  }

  /** The time that the books stand at, in nanoseconds since 1970. */
  public long atNs() {
    return atNs;
  }

  Register at(long timestampNs) {
    atNs = timestampNs;
    return this;
  }

  /** The time of the account's first transfer; {@link Long#MAX_VALUE} without one. */
  public long firstNs() {
    return firstNs;
  }

  /** Members that have been credited or debited with a payment. */
  public Collection<String> members() {
    return members;
  }

  public int turns() {
    return turns;
  }

  /** How often decisions have used a key. */
  public int uses(String key) {
    return uses.getOrDefault(key, 0);
  }

  /** Whether an entry is matched with a manual pay-in or draw, or operators have taken it back. */
  public boolean isMatched(Typed typed) {
    return matchedTyped.contains(typed.id().toString());
  }

  /**
   * Whether an earlier release put the payment into suspense; a decision about it may be waiting.
   */
  public boolean isFormer(BankPayment payment) {
    return former.wasOpen(payment);
  }

  /** The open items that these books show by themselves. */
  public List<Finding> findings() {
    DisputedCredits disputed = disputed();
    return new Findings(books, account.nostro().name(), account.ids()::itemName)
        .all().stream().map(one -> withLosses(one, disputed.of(one.key()))).toList();
  }

  private Finding withLosses(Finding finding, Map<String, Long> losses) {
    String currency = account.nostro().currency();
    OpenItem item = finding.item();
    for (Map.Entry<String, Long> loss : losses.entrySet()) {
      item =
          item.disputing(
              loss.getKey(), loss.getValue(), account.money().text(loss.getValue(), currency));
    }
    return new Finding(item, finding.key(), finding.payment(), finding.statement());
  }

  /** Minor units of swept cash that no credit has brought back, or will on its value date. */
  public long returnableSweeps() {
    return account.sweptAt(Ledger.NOW)
        - books.payments().stream()
            .filter(one -> one.place() == Place.SWEEP && one.placement().isForward())
            .mapToLong(BankPayment::amount)
            .sum();
  }

  public DisputedCredits disputed() {
    return new DisputedCredits(books, account.nostro().dayAt(atNs));
  }

  /**
   * The number of a payment's next move. A refusal may have used up the id of a former entry's
   * first.
   */
  public int nextMove(BankPayment payment) {
    boolean isUsedUp =
        payment.moves() == 0
            && isFormer(payment)
            && account.ledger().isRefused(account.ids().moved(payment.key(), 1));
    return payment.moves() + (isUsedUp ? 2 : 1);
  }

  /**
   * Applies a row before the ledger has settled it, to a register from {@link Registers#detached}.
   * It is wrong if the ledger refuses the row.
   */
  public void anticipate(Posting row) {
    apply(Settled.of(row, PublicId.NONE, ++atNs));
    Checks.that(!needsReplay, "a load recalls the books before it books anything old");
  }

  private Saved saved() {
    return new Saved(books.saved(), former.saved(), uses, matchedTyped, members, turns, firstNs);
  }

  private void restore(Saved saved) {
    books.restore(saved.books());
    former.restore(saved.former());
    uses.putAll(saved.uses());
    matchedTyped.addAll(saved.matchedTyped());
    members.addAll(saved.members());
    turns = saved.turns();
    firstNs = saved.firstNs();
  }

  @Override
  public void shorten(long cursorNs) {
    if (!isWhole) {
      former.forget(books.shorten(cursorNs, BankBooks.KEPT));
      payers.clear();
      placements.clear();
    }
  }

  @Override
  public boolean needsReplay() {
    return needsReplay;
  }

  @Override
  public void apply(Settled row) {
    Optional<Event> event = EntryEvents.read(row, this::shared);
    needsReplay =
        needsReplay || (books.isShortened() && event.filter(this::concernsDropped).isPresent());
    if (needsReplay) {
      return;
    }
    if (row.code() != Codes.BANK_ASSIGNED) {
      firstNs = Math.min(firstNs, row.timestampNs());
    }
    if (row.code() == Codes.BANK_TURN) {
      turns++;
    }
    event.ifPresent(one -> take(row, one));
  }

  private boolean concernsDropped(Event event) {
    if (event instanceof EntryBooked booked) {
      return concernsDropped(booked.entry());
    }
    if (event instanceof EntryRepeated repeated) {
      return concernsDropped(repeated.entry()) || lacks(repeated.entry().key());
    }
    if (event instanceof EntryMoved moved) {
      return lacks(moved.entry());
    }
    if (event instanceof StatementBooked statement) {
      return books.mayLack(statement.head().opened())
          || !statement.replaces().stream().allMatch(books::hasStatement);
    }
    if (event instanceof LinesStored stored) {
      return !books.hasStatement(stored.statement())
          || stored.lines().stream()
              .anyMatch(line -> books.mayLack(LocalDate.ofEpochDay(line.report().earliestDay())));
    }
    if (event instanceof DayDecided decided) {
      return books.mayLack(decided.decision().day());
    }
    if (event instanceof NoticeUnconfirmed notice) {
      return !notice.line().isEmpty() && (lacks(notice.line()) || lacks(notice.entry()));
    }
    return event instanceof FormerEntryBooked
        || event instanceof FormerReferenceStored
        || event instanceof FormerStatementBooked;
  }

  private boolean concernsDropped(EntryNote note) {
    boolean lacksStatement =
        note.statement() != 0
            && (!books.hasStatement(note.statement())
                || books.payment(note.key()).filter(BankPayment::lacksStatements).isPresent());
    return lacksStatement || (!note.batch().isEmpty() && lacks(note.batch()));
  }

  private boolean lacks(String payment) {
    return books.payment(payment).isEmpty();
  }

  private void take(Settled row, Event event) {
    books.changed();
    if (event instanceof EntryBooked booked) {
      entry(row, booked.entry());
    } else if (event instanceof EntryRepeated repeated) {
      repeat(repeated.entry());
    } else if (event instanceof EntryMoved moved) {
      move(moved);
    } else if (event instanceof StatementBooked statement) {
      books.add(statement.head(), statement.replaces(), row.timestampNs());
    } else if (event instanceof LinesStored stored) {
      stored
          .lines()
          .forEach(line -> books.store(stored.statement(), line.report(), line.isDetail()));
    } else if (event instanceof DayDecided decided) {
      books.decided().add(decided.decision(), decided.part() > 0, books::statement);
    } else if (event instanceof StatementDisputed disputed) {
      books.add(disputed.dispute());
    } else if (event instanceof DisputeEnded ended) {
      books.end(ended.key(), ended.end());
      uses.merge(ended.key(), 1, Integer::sum);
    } else if (event instanceof AmountExplained explained) {
      uses.merge(explained.key(), 1, Integer::sum);
      if (!explained.typed().isEmpty()) {
        matchedTyped.add(explained.typed());
      }
    } else if (event instanceof NoticeUnconfirmed notice && !notice.line().isEmpty()) {
      payment(notice.line()).addPart(payment(notice.entry()));
    } else {
      takeFormer(row, event);
    }
  }

  private void takeFormer(Settled row, Event event) {
    if (event instanceof FormerEntryBooked entry) {
      addMember(former.entry(row, entry).placement());
    } else if (event instanceof FormerReferenceStored reference) {
      former.pair(reference);
    } else if (event instanceof FormerStatementBooked statement) {
      former.statement(statement, row.timestampNs());
    } else if (event instanceof FormerItemEnded ended) {
      former.decision(ended).ifPresent(matchedTyped::add);
    }
  }

  private void entry(Settled row, EntryNote note) {
    Placement placement = placements.computeIfAbsent(note.placement(), one -> one);
    BankPayment payment =
        new BankPayment(note.key(), note.report(), placement, note.reported(), row.timestampNs());
    books.add(payment);
    addMember(placement);
    if (note.report().source() == Source.GAP) {
      books.statement(note.statement()).addGapBooking(payment);
    } else {
      link(payment, note);
    }
  }

  private void repeat(EntryNote note) {
    BankPayment payment = payment(note.key());
    payment.add(note.report());
    link(payment, note);
  }

  private void link(BankPayment payment, EntryNote note) {
    if (note.line() != 0) {
      books.link(note.statement(), note.line() - 1, payment, note.report());
    } else if (note.statement() != 0) {
      books.statement(note.statement()).add(payment, note.report());
    }
    if (!note.batch().isEmpty()) {
      payment(note.batch()).addPart(payment);
    }
  }

  private void move(EntryMoved moved) {
    BankPayment payment = payment(moved.entry());
    Placement to = moved.to();
    // A reversal takes the money back from the member, so its manual pay-in stays explained.
    if (payment.place() == Place.TYPED && to.place() != Place.TYPED && to.place() != Place.OFFSET) {
      matchedTyped.remove(ManualPayIn.id(payment.placement()));
    }
    payment.move(to, moved.number());
    addMember(to);
  }

  private void addMember(Placement placement) {
    if (placement.place().isOfMember()) {
      members.add(placement.subject());
    }
  }

  private BankPayment payment(String key) {
    return books.payment(key).orElseThrow();
  }

  private Payer shared(Payer payer) {
    return payer.member().isEmpty() ? payer : payers.computeIfAbsent(payer, one -> one);
  }
}
