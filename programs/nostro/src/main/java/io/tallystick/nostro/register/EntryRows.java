package io.tallystick.nostro.register;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Dispute;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.match.Statement;
import io.tallystick.nostro.match.StatementHead;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.register.EntryNote.Wording;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The transfers that record a nostro account, as {@link Register} reads them. All run between the
 * ledger's copy of the bank account and its counterpart, which have no limits, so none is refused
 * for lack of money.
 */
public record EntryRows(NostroAccount account) {
  private static final int WHY_MAX = 140;
  private static final int NAME_MAX = 70;

  private static final Set<Integer> WITH_JSON =
      Set.of(Codes.BANK_ENTRY, Codes.BANK_REPEAT, Codes.BANK_MOVE, Codes.BANK_RECORD);

  /** The note of a row; missing unless it is JSON. */
  static JsonNode note(Settled row) {
    return WITH_JSON.contains(row.code()) ? Notes.read(row.note()) : MissingNode.getInstance();
  }

  /**
   * Begins every chain of a load. Of two programs that have read the same books, one fails here.
   */
  public Posting turn(int number) {
    return row(
        account.ids().of("turn/" + account.nostro().name() + '/' + number), Codes.BANK_TURN, 0);
  }

  /** A new payment. */
  public Posting entry(EntryNote note) {
    long amount = onAccount(note.report(), note.placement().place());
    return row(account.ids().entry(note.key()), Codes.BANK_ENTRY, amount).with(note.write());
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
    return List.of(entry, Posting.of(account.ids().of("money/" + key), Codes.BANK_MONEY, in));
  }

  /** A further report of a payment. */
  public Posting repeat(BankPayment payment, EntryNote note, String rowKey) {
    boolean confirms = note.report().source() == Source.STATEMENT && payment.awaitsStatement();
    Id id = confirms ? confirmed(payment) : account.ids().of("repeat/" + rowKey);
    return row(id, Codes.BANK_REPEAT, 0).with(note.write());
  }

  /** Fails a decision about a notice if a statement has confirmed it while the decision waited. */
  public Posting unconfirmed(BankPayment notice, String line) {
    ObjectNode note = Notes.object().put("type", "unconfirmed").put("entry", notice.key());
    Notes.put(note, "line", line);
    return record(
        notice.awaitsStatement()
            ? confirmed(notice)
            : account.ids().of("dropped/" + notice.key() + '/' + notice.moves()),
        note);
  }

  private Id confirmed(BankPayment payment) {
    return account.ids().of("confirmed/" + payment.key());
  }

  /** Gives a payment another place. Of two moves with one number, the second fails. */
  public Posting move(BankPayment payment, int number, Placement to, String why) {
    ObjectNode note = Notes.object().put("why", EntryNote.line(why, WHY_MAX));
    note.put("entry", payment.key()).put("move", number);
    Notes.put(note, to, 2);
    long change =
        onAccount(payment.first(), to.place()) - onAccount(payment.first(), payment.place());
    return row(account.ids().moved(payment.key(), number), Codes.BANK_MOVE, change)
        .with(note.toString());
  }

  /** The head of a statement; its lines follow. */
  public Posting statement(StatementHead head, List<Statement> replaces, String rowKey) {
    ObjectNode note =
        Notes.object()
            .put("type", "statement")
            .put("name", EntryNote.line(head.name(), NAME_MAX))
            .put("opened", head.opened().toString())
            .put("opening", head.opening())
            .put("closed", head.closed().toString())
            .put("closing", head.closing())
            .put("page", head.page())
            .put("count", head.count())
            .put("digest", head.digest())
            .put("split_digest", head.splitDigest());
    note.put("replaces", ranges(replaces.stream().map(Statement::number).toList()));
    return record(account.ids().of("statement/" + rowKey), note);
  }

  public static StatementHead head(JsonNode note) {
    return new StatementHead(
        note.path("name").asText(),
        note.path("page").asInt(),
        Notes.date(note, "opened").orElseThrow(),
        note.path("opening").asLong(),
        Notes.date(note, "closed").orElseThrow(),
        note.path("closing").asLong(),
        note.path("count").asInt(),
        note.path("digest").asLong(),
        note.path("split_digest").asLong());
  }

  /** The numbers of the statements that a statement replaces. */
  static List<Integer> replaced(JsonNode note) {
    return numbers(note.path("replaces").asText());
  }

  public Posting dispute(Dispute dispute, String rowKey) {
    ObjectNode note =
        Notes.object()
            .put("type", "dispute")
            .put("key", dispute.key())
            .put("kind", dispute.kind().name())
            .put("day", dispute.day().toString())
            .put("amount", dispute.amount())
            .put("what", EntryNote.line(dispute.what(), WHY_MAX))
            .put("rivals", ranges(dispute.rivals()));
    return record(account.ids().of("dispute/" + rowKey), note);
  }

  public static Dispute dispute(JsonNode note) {
    return new Dispute(
        note.path("key").asText(),
        ItemKind.valueOf(note.path("kind").asText()),
        Notes.date(note, "day").orElseThrow(),
        note.path("amount").asLong(),
        note.path("what").asText(),
        numbers(note.path("rivals").asText()));
  }

  public Posting end(String dispute, Dispute.End end, String rowKey, String why) {
    ObjectNode note = Notes.object().put("why", EntryNote.line(why, WHY_MAX));
    note.put("type", "end").put("key", dispute).put("end", end.name());
    return record(account.ids().of("end/" + rowKey), note);
  }

  /**
   * The number-th use of something that two decisions must not use at once, from 0.
   *
   * @param typed the id of a manual pay-in or draw that is no longer open; empty for none
   */
  public Posting use(String key, int number, String typed, String why) {
    ObjectNode note = Notes.object().put("why", EntryNote.line(why, WHY_MAX));
    note.put("type", "use").put("key", key);
    Notes.put(note, "typed", typed);
    String pool = account.nostro().currency() + '/' + account.nostro().use();
    return record(account.ids().of("use/" + pool + '/' + key + '/' + number), note);
  }

  /** A part of a stored page, from 0. */
  public Posting pagePart(String page, int number, String text) {
    return row(account.ids().pagePart(page, number), Codes.BANK_PAGE, 0).with(text);
  }

  /**
   * Ascending numbers as {@code 1-3 7-7}, since a year's download replaces hundreds of statements.
   */
  private static String ranges(List<Integer> numbers) {
    BitSet all = new BitSet();
    numbers.forEach(all::set);
    List<String> ranges = new ArrayList<>();
    for (int from = all.nextSetBit(0); from >= 0; from = all.nextSetBit(all.nextClearBit(from))) {
      ranges.add(from + "-" + (all.nextClearBit(from) - 1));
    }
    return String.join(" ", ranges);
  }

  private static List<Integer> numbers(String ranges) {
    return Arrays.stream(ranges.split(" ", -1))
        .filter(range -> !range.isEmpty())
        .map(range -> range.split("-", -1))
        .flatMap(
            ends ->
                IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[1])).boxed())
        .toList();
  }

  private static long onAccount(Report report, Place place) {
    return place.isBooked() && report.source() != Source.INTERNAL ? report.amount() : 0;
  }

  private Posting record(Id id, ObjectNode note) {
    return row(id, Codes.BANK_RECORD, 0).with(note.toString());
  }

  private Posting row(Id id, int code, long amount) {
    return Posting.of(id, code, account.into(account.bank(), amount));
  }
}
