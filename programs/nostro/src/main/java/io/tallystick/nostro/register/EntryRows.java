package io.tallystick.nostro.register;

import io.tallystick.nostro.event.entry.AmountExplained;
import io.tallystick.nostro.event.entry.DayDecided;
import io.tallystick.nostro.event.entry.DisputeEnded;
import io.tallystick.nostro.event.entry.EntryBooked;
import io.tallystick.nostro.event.entry.EntryMoved;
import io.tallystick.nostro.event.entry.EntryNote;
import io.tallystick.nostro.event.entry.EntryNote.Wording;
import io.tallystick.nostro.event.entry.EntryRepeated;
import io.tallystick.nostro.event.entry.LinesStored;
import io.tallystick.nostro.event.entry.MoneyMoved;
import io.tallystick.nostro.event.entry.NoticeUnconfirmed;
import io.tallystick.nostro.event.entry.PageStored;
import io.tallystick.nostro.event.entry.StatementBooked;
import io.tallystick.nostro.event.entry.StatementDisputed;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.DayDecision;
import io.tallystick.nostro.match.Dispute;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.match.StatementHead;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

/**
 * The transfers that record a nostro account, as {@link Register} reads them. All run between the
 * ledger's copy of the bank account and its counterpart, which have no limits, so none is refused
 * for lack of money.
 */
public final class EntryRows {
  private final NostroAccount account;

  public EntryRows(NostroAccount account) {
    this.account = account;
  }

  /**
   * Begins every chain of a load. Of two programs that have read the same books, one fails here.
   */
  public Posting turn(int number) {
    Id id = account.ids().of("turn/" + account.nostro().name() + '/' + number);
    return Posting.of(id, Codes.BANK_TURN, account.into(account.bank(), 0));
  }

  /** A new payment. */
  public Posting entry(EntryNote note) {
    long amount = onAccount(note.report(), note.placement().place());
    EntryBooked event = new EntryBooked(note);
    return row(event.id(account.ids()), event, amount);
  }

  /**
   * Rows that put money into suspense without an entry of the bank.
   *
   * @param key unique within the program
   * @param amount minor units, negative for a debit
   */
  public List<Posting> opening(String key, long amount, Counterparty party, String text) {
    LocalDate today = account.nostro().dayAt(account.ledger().newestNs());
    Placement open = Placement.SUSPENSE.because(text);
    Posting entry =
        entry(EntryNote.internal(key, amount, open, today, new Wording("", party, text)));
    Movement in = account.into(account.suspense(), amount);
    return List.of(entry, new MoneyMoved("").posting(account.ids(), key, in));
  }

  /** A further report of a payment. */
  public Posting repeat(BankPayment payment, EntryNote note, String rowKey) {
    EntryRepeated event = new EntryRepeated(note);
    return row(event.id(account.ids(), payment, rowKey), event, 0);
  }

  /** Fails a decision about a notice if a statement has confirmed it while the decision waited. */
  public Posting unconfirmed(BankPayment notice, String line) {
    NoticeUnconfirmed event = new NoticeUnconfirmed(notice.key(), line);
    return row(event.id(account.ids(), notice), event, 0);
  }

  /** Gives a payment another place. Of two moves with one number, the second fails. */
  public Posting move(BankPayment payment, int number, Placement to, String why) {
    long change =
        onAccount(payment.first(), to.place()) - onAccount(payment.first(), payment.place());
    EntryMoved event = new EntryMoved(payment.key(), number, to, why);
    return row(event.id(account.ids()), event, change);
  }

  /** The head of a statement; its lines follow. */
  public Posting statement(StatementHead head, String rowKey) {
    StatementBooked event = new StatementBooked(head, List.of());
    return row(event.id(account.ids(), rowKey), event, 0);
  }

  public Posting lines(LinesStored event, String rowKey) {
    return row(event.id(account.ids(), rowKey), event, 0);
  }

  /** Fails if what is booked for a day has changed since the register was read. */
  public Posting change(Register register, LocalDate day, String why) {
    String key = register.books().dayKey(day);
    return end(key, Dispute.End.CHANGED, key + '/' + register.uses(key), why);
  }

  public List<Posting> decision(Register register, DayDecision decision, String why) {
    String key = register.books().dayKey(decision.day());
    Stream<Posting> parts =
        DayDecided.parts(decision).stream()
            .map(
                part ->
                    part.posting(
                        account.ids(),
                        key + '/' + register.uses(key),
                        account.into(account.bank(), 0)));
    return Stream.concat(parts, Stream.of(change(register, decision.day(), why))).toList();
  }

  public Posting dispute(Dispute dispute, String rowKey) {
    StatementDisputed event = new StatementDisputed(dispute);
    return row(event.id(account.ids(), rowKey), event, 0);
  }

  public Posting end(String dispute, Dispute.End end, String rowKey, String why) {
    DisputeEnded event = new DisputeEnded(dispute, end, why);
    return row(event.id(account.ids(), rowKey), event, 0);
  }

  /**
   * The number-th use of something that two decisions must not use at once, from 0.
   *
   * @param typed the id of a manual pay-in or draw that is no longer open; empty for none
   */
  public Posting use(String key, int number, String typed, String why) {
    AmountExplained event = new AmountExplained(key, typed, why);
    return row(event.id(account.ids(), account.nostro(), number), event, 0);
  }

  /** A part of a stored page, from 0. */
  public Posting pagePart(String page, int number, String text) {
    return row(PageStored.id(account.ids(), page, number), new PageStored(text), 0);
  }

  private static long onAccount(Report report, Place place) {
    return place.isBooked() && report.source() != Source.INTERNAL ? report.amount() : 0;
  }

  private Posting row(Id id, Event event, long amount) {
    return Posting.of(id, event.code(), account.into(account.bank(), amount)).with(event.note());
  }
}
