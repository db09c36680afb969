package io.tallystick.nostro.register;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.BooksReader;
import io.tallystick.nostro.match.BooksWriter;
import io.tallystick.nostro.match.Dispute;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.Payer;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.Source;
import io.tallystick.nostro.money.BankAccounts;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.BankIds;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.Projection;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The result of replaying the transfers that record a nostro account: whole, or without its old,
 * finished part.
 */
final class RegisterState implements Projection.State {
  final NostroBooks books;
  final FormerEntries former;
  final Map<String, Integer> uses = new TreeMap<>();
  final Set<String> matchedTyped = new TreeSet<>();
  final Set<String> members = new TreeSet<>();
  int turns;
  long firstNs = Long.MAX_VALUE;

  /** Most payments share their payer and placement with others, and so share the objects. */
  private final Map<Payer, Payer> payers = new HashMap<>();

  private final Map<Placement, Placement> placements = new HashMap<>();

  private final boolean isWhole;
  private boolean needsReplay;

  record Definition(Ledger ledger, String program, Nostro nostro, boolean isWhole)
      implements Projection.Definition<RegisterState> {
    @Override
    public String name() {
      return (isWhole ? "nostro-books-2/" : "recent-nostro-books-1/")
          + program
          + '/'
          + nostro.currency()
          + '/'
          + nostro.name();
    }

    Definition whole() {
      return new Definition(ledger, program, nostro, /* isWhole= */ true);
    }

    @Override
    public Feed feed() {
      return this::records;
    }

    /** Releases up to b8628f67 recorded decisions on the suspense account alone. */
    private Feed.Progress records(Ledger from, long fromNs, long toNs, Consumer<Settled> each) {
      BankAccounts accounts = new BankAccounts(program);
      Deque<Settled> decisions = new ArrayDeque<>();
      Feed.Progress suspense =
          Feed.ofAccount(accounts.suspense(nostro.currency()))
              .where(row -> row.code() == Codes.BANK_ASSIGNED)
              .read(from, fromNs, toNs, decisions::add);
      from.transfersOf(
          accounts.bank(nostro),
          fromNs,
          toNs,
          row -> {
            while (!decisions.isEmpty() && decisions.peek().timestampNs() < row.timestampNs()) {
              each.accept(decisions.remove());
            }
            if (row.code() != Codes.BANK_ASSIGNED) {
              each.accept(row);
            }
          });
      decisions.forEach(each);
      // A register reads only up to a time that has settled.
      return new Feed.Progress(toNs, suspense.skipped());
    }

    @Override
    public RegisterState empty() {
      return new RegisterState(ledger, program, nostro, isWhole);
    }

    @Override
    public RegisterState read(DataInput in) throws IOException {
      RegisterState state = empty();
      BooksReader from = new BooksReader(in);
      state.books.read(from);
      state.former.read(from);
      for (String key : from.texts()) {
        state.uses.put(key, in.readInt());
      }
      state.matchedTyped.addAll(from.texts());
      state.members.addAll(from.texts());
      state.turns = in.readInt();
      state.firstNs = in.readLong();
      return state;
    }
  }

  private RegisterState(Ledger ledger, String program, Nostro nostro, boolean isWhole) {
    this.isWhole = isWhole;
    this.books = new NostroBooks(nostro);
    String bank = new BankAccounts(program).bank(nostro);
    this.former = new FormerEntries(ledger, new BankIds(program), bank, books, this::shared);
  }

  @Override
  public void write(DataOutput out) throws IOException {
    BooksWriter to = new BooksWriter(out);
    books.write(to);
    former.write(to);
    to.texts(uses.keySet());
    for (int count : uses.values()) {
      out.writeInt(count);
    }
    to.texts(matchedTyped);
    to.texts(members);
    out.writeInt(turns);
    out.writeLong(firstNs);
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
    needsReplay = needsReplay || (books.isShortened() && concernsDropped(row));
    if (!needsReplay) {
      take(row);
    }
  }

  private boolean concernsDropped(Settled row) {
    return switch (row.code()) {
      case Codes.BANK_ENTRY, Codes.BANK_REPEAT, Codes.BANK_MOVE, Codes.BANK_RECORD ->
          concernsDropped(row.code(), Notes.read(row.note()));
      case Codes.BANK_REFERENCE, Codes.BANK_STATEMENT -> true;
      default -> false;
    };
  }

  private boolean concernsDropped(int code, JsonNode json) {
    if (code == Codes.BANK_MOVE) {
      return lacks(json.path("entry").asText());
    }
    if (code == Codes.BANK_RECORD) {
      if (json.path("type").asText().equals("statement")) {
        return books.mayLack(EntryRows.head(json).opened())
            || !EntryRows.numbers(json.path("replaces").asText()).stream()
                .allMatch(books::hasStatement);
      }
      return json.has("line")
          && (lacks(json.path("line").asText()) || lacks(json.path("entry").asText()));
    }
    if (!json.has("place")) {
      return true;
    }
    EntryNote note = EntryNote.read(json, payer -> payer);
    boolean lacksStatement =
        note.statement() != 0
            && (!books.hasStatement(note.statement())
                || books.payment(note.key()).filter(BankPayment::lacksStatements).isPresent());
    return lacksStatement
        || (code == Codes.BANK_REPEAT && lacks(note.key()))
        || (!note.batch().isEmpty() && lacks(note.batch()));
  }

  private boolean lacks(String payment) {
    return books.payment(payment).isEmpty();
  }

  private void take(Settled row) {
    if (row.code() == Codes.BANK_ASSIGNED) {
      former.decision(row).ifPresent(matchedTyped::add);
      return;
    }
    firstNs = Math.min(firstNs, row.timestampNs());
    switch (row.code()) {
      case Codes.BANK_TURN -> turns++;
      case Codes.BANK_ENTRY -> entry(row, Notes.read(row.note()));
      case Codes.BANK_REPEAT -> repeat(EntryNote.read(Notes.read(row.note()), this::shared));
      case Codes.BANK_MOVE -> move(Notes.read(row.note()));
      case Codes.BANK_RECORD -> record(Notes.read(row.note()), row.timestampNs());
      case Codes.BANK_REFERENCE -> former.pair(row);
      case Codes.BANK_STATEMENT -> former.statement(row);
      default -> {}
    }
  }

  private void entry(Settled row, JsonNode json) {
    if (!json.has("place")) {
      addMember(former.entry(row, json).placement());
      return;
    }
    EntryNote note = EntryNote.read(json, this::shared);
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
    if (note.statement() != 0) {
      books.statement(note.statement()).add(payment);
    }
    if (!note.batch().isEmpty()) {
      payment(note.batch()).addPart(payment);
    }
  }

  private void move(JsonNode note) {
    BankPayment payment = payment(note.path("entry").asText());
    Placement to = Notes.placement(note);
    // A reversal takes the money back from the member, so its manual pay-in stays explained.
    if (payment.place() == Place.TYPED && to.place() != Place.TYPED && to.place() != Place.OFFSET) {
      matchedTyped.remove(ManualPayIn.id(payment.placement()));
    }
    payment.move(to, note.path("move").asInt());
    addMember(to);
  }

  private void addMember(Placement placement) {
    if (placement.place().isOfMember()) {
      members.add(placement.subject());
    }
  }

  private void record(JsonNode note, long timestampNs) {
    String key = note.path("key").asText();
    switch (note.path("type").asText()) {
      case "statement" ->
          books.add(
              EntryRows.head(note), EntryRows.numbers(note.path("replaces").asText()), timestampNs);
      case "dispute" -> books.add(EntryRows.dispute(note));
      case "end" -> {
        books.end(key, Dispute.End.valueOf(note.path("end").asText()));
        uses.merge(key, 1, Integer::sum);
      }
      case "use" -> {
        uses.merge(key, 1, Integer::sum);
        if (note.has("typed")) {
          matchedTyped.add(note.path("typed").asText());
        }
      }
      default -> {
        if (note.has("line")) {
          payment(note.path("line").asText()).addPart(payment(note.path("entry").asText()));
        }
      }
    }
  }

  private BankPayment payment(String key) {
    return books.payment(key).orElseThrow();
  }

  private Payer shared(Payer payer) {
    return payer.member().isEmpty() ? payer : payers.computeIfAbsent(payer, one -> one);
  }
}
