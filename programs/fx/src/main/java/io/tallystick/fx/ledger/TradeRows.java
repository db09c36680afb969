package io.tallystick.fx.ledger;

import io.tallystick.client.UserData;
import io.tallystick.fx.trade.Change;
import io.tallystick.fx.trade.ChangeState;
import io.tallystick.fx.trade.Execution;
import io.tallystick.fx.trade.ExecutionClaim;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeNote;
import io.tallystick.fx.trade.TradeReference;
import io.tallystick.fx.trade.TradeState;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Transfers of 0 that record trades, matches and ends.
 *
 * <p>A match's note names the trade and its match, and {@code user_data_128} is the id of the
 * match's own capture. An end's note also has the state, as {@code SETTLED A/1 B/9}; {@code
 * user_data_128} is the id of the trade's capture, {@code user_data_32} the {@link EndNumber}.
 *
 * <p>The note of a UTI names the trade that claims it, and {@code user_data_128} is the digest of
 * that trade's own note. So it is with the claim of an {@link Execution}, whose note adds the
 * execution's digest and the number of earlier claims.
 *
 * <p>An end in favour of replacements has a last word with the ids of the trade's and of its
 * match's successor, as {@code replaced=18,10}; either may be empty. A request's note names the
 * pair and the request's number, as {@code A/1 B/9 2}.
 *
 * <p>These transfers are refused only while the desk's accounts are closed. That burns the id, and
 * {@link #renew} advances it. Not thread-safe.
 */
public final class TradeRows {
  private static final String REPLACED = "replaced=";

  private final Ids ids;

  private final Set<Id> burnt = new HashSet<>();

  public TradeRows(Ids ids) {
    this.ids = ids;
  }

  /**
   * The capture of a trade. The same chain claims its UTI and its executions.
   *
   * @param utiAttempt number of the UTI's id, from 0
   */
  public List<Posting> captured(Trade trade, int utiAttempt, List<ExecutionClaim> executions) {
    Posting capture = capture(trade);
    List<Posting> rows = new ArrayList<>();
    if (!trade.references().uti().isEmpty()) {
      rows.add(claim(trade, utiAttempt).with(capture.data()));
    }
    executions.forEach(one -> rows.add(claimExecution(trade, one).with(capture.data())));
    rows.add(capture);
    return Ops.chain(rows);
  }

  /** The claim of a trade's execution, without the digest of the trade. */
  public Posting claimExecution(Trade trade, ExecutionClaim claim) {
    String digest = claim.execution().digest();
    int earlier = claim.earlier();
    return Posting.of(
            unburnt(attempt -> ids.execution(digest, earlier, attempt)),
            Code.EXECUTION,
            Accounts.none())
        .with(trade.id() + " " + digest + ' ' + earlier);
  }

  /** A further reference of a trade. */
  public Posting referenced(TradeReference reference) {
    return record(reference.id(), Code.REFERENCE, reference.note());
  }

  /** A replacement has its own code, so that a desk of an earlier release cannot match it. */
  private Posting capture(Trade trade) {
    return record(
        trade.id(),
        trade.replaces().isPresent() ? Code.REPLACEMENT : Code.TRADE,
        TradeNote.write(trade));
  }

  private Posting record(TradeId id, int code, String note) {
    return Posting.of(unburnt(attempt -> ids.trade(id, attempt)), code, Accounts.none())
        .with(new UserData(ids.digest(note), 0, 0))
        .with(note);
  }

  /** The claim of a trade's UTI, without the digest of the trade. */
  public Posting claim(Trade trade, int utiAttempt) {
    return Posting.of(
            ids.uti(trade.party(), trade.references().uti(), utiAttempt), Code.UTI, Accounts.none())
        .with(trade.id().toString());
  }

  /**
   * The chain of a change. It fails if another desk has since made a request on the same pair. If
   * it cancels the trade, it takes the same ids as the trade's settlement, so only one of them
   * succeeds.
   *
   * @param claims of the replacement's execution, and of a UTI that it does not inherit
   */
  public List<Posting> changed(Change change, List<Posting> claims) {
    Posting record =
        change
            .replacement()
            .map(this::capture)
            .orElseGet(() -> referenced(change.reference().orElseThrow()));
    List<Posting> rows = new ArrayList<>(List.of(record));
    claims.forEach(row -> rows.add(row.with(record.data())));
    TradeId trade = change.standing().id();
    Optional<TradeId> match = change.standing().match();
    if (change.request() > 0) {
      rows.add(request(trade, match.orElseThrow(), change.request()).with(record.data()));
    }
    change
        .withdrawn()
        .ifPresent(
            held -> rows.addAll(List.of(unmatched(held), cancelled(List.of(held), List.of()))));
    if (change.ending().isPresent()) {
      List<TradeId> successors = change.ending().get().successors();
      if (match.isPresent()) {
        rows.add(cancelled(List.of(trade, match.get()), successors));
        rows.add(cancelled(List.of(match.get(), trade), successors));
      } else {
        rows.add(unmatched(trade));
        rows.add(cancelled(List.of(trade), successors));
      }
      if (change.ending().get().areMatched()) {
        rows.add(match(successors.get(0), successors.get(1)));
        rows.add(match(successors.get(1), successors.get(0)));
      }
    }
    return Ops.chain(rows);
  }

  private Posting request(TradeId one, TradeId other, int number) {
    String note =
        (one.bank().compareTo(other.bank()) < 0 ? one + " " + other : other + " " + one)
            + ' '
            + number;
    return Posting.of(unburnt(attempt -> ids.request(note, attempt)), Code.REQUEST, Accounts.none())
        .with(note);
  }

  /** The number in the note of a request. */
  public static int requestNumber(String note) {
    return Integer.parseInt(note.substring(note.lastIndexOf(' ') + 1));
  }

  private Posting cancelled(List<TradeId> sides, List<TradeId> successors) {
    StringJoiner note = new StringJoiner(" ").add(TradeState.CANCELLED.name());
    StringJoiner replaced = new StringJoiner(",", REPLACED, "");
    for (TradeId side : sides) {
      note.add(side.toString());
      replaced.add(ChangeState.ended(side, successors).successor().map(TradeId::id).orElse(""));
    }
    return end(
        sides.get(0), TradeState.CANCELLED, note + (successors.isEmpty() ? "" : " " + replaced));
  }

  /** The replacements in whose favour the trades in the note of an end were cancelled. */
  public static List<TradeId> successors(String note) {
    int at = note.indexOf(REPLACED);
    if (at < 0) {
      return List.of();
    }
    List<TradeId> sides = trades(note);
    String[] named = note.substring(at + REPLACED.length()).split(",");
    return IntStream.range(0, named.length)
        .filter(side -> !named[side].isEmpty())
        .mapToObj(side -> new TradeId(sides.get(side).bank(), named[side]))
        .toList();
  }

  /** The match of both sides of a trade, in one chain. */
  public List<Posting> matched(TradeId one, TradeId other) {
    return Ops.chain(List.of(match(one, other), match(other, one)));
  }

  private Posting match(TradeId trade, TradeId match) {
    return Posting.of(unburnt(attempt -> ids.match(trade, attempt)), Code.MATCH, Accounts.none())
        .with(new UserData(ids.trade(match), 0, 0))
        .with(trade + " " + match);
  }

  /** The end of a matched trade. The end of its match belongs in the same chain. */
  public Posting ended(TradeId trade, TradeId match, TradeState end) {
    return end(trade, end, end + " " + trade + " " + match);
  }

  /**
   * The end of a trade without a match. The chain also takes the id of its match, so that no desk
   * can match it in the meantime.
   */
  public List<Posting> endedAlone(TradeId trade, TradeState end) {
    return Ops.chain(List.of(unmatched(trade), end(trade, end, end + " " + trade)));
  }

  private Posting unmatched(TradeId trade) {
    return Posting.of(unburnt(attempt -> ids.match(trade, attempt)), Code.MATCH, Accounts.none())
        .with(new UserData(Id.ZERO, 0, 0))
        .with(trade.toString());
  }

  /** Advances the id of a transfer after a refusal has burnt the last one. */
  public void renew(Posting refused) {
    burnt.add(refused.id());
  }

  /** No attempt is skipped, since that would leave its id to another desk. */
  private Id unburnt(IntFunction<Id> ofAttempt) {
    for (int attempt = 0; ; attempt++) {
      Id id = ofAttempt.apply(attempt);
      if (!burnt.contains(id)) {
        return id;
      }
    }
  }

  /** The trades named by the note of a match or an end: one, or a trade and its match. */
  public static List<TradeId> trades(String note) {
    return Arrays.stream(note.split(" "))
        .filter(word -> word.indexOf('/') > 0)
        .map(TradeId::parse)
        .toList();
  }

  private Posting end(TradeId trade, TradeState end, String note) {
    return Posting.of(unburnt(attempt -> ids.end(trade, attempt)), Code.END, Accounts.none())
        .with(new UserData(ids.trade(trade), 0, EndNumber.of(end)))
        .with(note);
  }
}
