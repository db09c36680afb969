package io.tallystick.fx.ledger;

import io.tallystick.client.UserData;
import io.tallystick.fx.trade.Change;
import io.tallystick.fx.trade.ChangeState;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Transfers of 0 that record trades, matches and ends.
 *
 * <p>A match's note names the trade and its match, and {@code user_data_128} is the id of the
 * match's own capture. An end's note also has the state, as {@code SETTLED A/1 B/9}; {@code
 * user_data_128} is the id of the trade's capture, {@code user_data_32} the {@link EndNumber}.
 *
 * <p>The note of a UTI names the trade that claims it, and {@code user_data_128} is the digest of
 * that trade's own note.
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

  /** Attempt numbers of transfers whose earlier ids were burnt, by the first id. */
  private final Map<Id, Integer> attempts = new HashMap<>();

  public TradeRows(Ids ids) {
    this.ids = ids;
  }

  /**
   * The capture of a trade. If it has a UTI, the same chain claims it.
   *
   * @param utiAttempt number of the UTI's id, from 0
   */
  public List<Posting> captured(Trade trade, int utiAttempt) {
    Posting capture = capture(trade);
    return trade.references().uti().isEmpty()
        ? List.of(capture)
        : Ops.chain(List.of(claim(trade, utiAttempt).with(capture.data()), capture));
  }

  /** A replacement has its own code, so that a desk of an earlier release cannot match it. */
  private Posting capture(Trade trade) {
    return record(
        trade.id(),
        trade.replaces().isPresent() ? Code.REPLACEMENT : Code.TRADE,
        TradeNote.write(trade));
  }

  private Posting record(TradeId id, int code, String note) {
    return Posting.of(ids.trade(id, attempts(ids.trade(id))), code, Accounts.none())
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
   * @param claim of a UTI that the replacement does not inherit
   */
  public List<Posting> changed(Change change, Optional<Posting> claim) {
    Posting record =
        change.replacement() == null
            ? record(change.id(), Code.REFERENCE, change.reference().note())
            : capture(change.replacement());
    List<Posting> rows = new ArrayList<>(List.of(record));
    claim.ifPresent(row -> rows.add(row.with(record.data())));
    TradeId trade = change.standing().id();
    Optional<TradeId> match = change.standing().match();
    if (change.request() > 0) {
      rows.add(request(trade, match.orElseThrow(), change.request()).with(record.data()));
    }
    if (change.withdrawn() != null) {
      rows.add(unmatched(change.withdrawn()));
      rows.add(cancelled(List.of(change.withdrawn()), List.of()));
    }
    if (change.ending() != null) {
      List<TradeId> successors = change.ending().successors();
      if (match.isPresent()) {
        rows.add(cancelled(List.of(trade, match.get()), successors));
        rows.add(cancelled(List.of(match.get(), trade), successors));
      } else {
        rows.add(unmatched(trade));
        rows.add(cancelled(List.of(trade), successors));
      }
      if (change.ending().areMatched()) {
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
    return Posting.of(
            ids.request(note, attempts(ids.request(note, 0))), Code.REQUEST, Accounts.none())
        .with(note);
  }

  /** The number in the note of a request. */
  public static int requestNumber(String note) {
    return Integer.parseInt(note.substring(note.lastIndexOf(' ') + 1));
  }

  private Posting cancelled(List<TradeId> sides, List<TradeId> successors) {
    StringBuilder note = new StringBuilder(TradeState.CANCELLED.name());
    sides.forEach(side -> note.append(' ').append(side));
    if (!successors.isEmpty()) {
      note.append(' ')
          .append(REPLACED)
          .append(
              sides.stream()
                  .map(
                      side ->
                          ChangeState.ended(side, successors)
                              .successor()
                              .map(TradeId::id)
                              .orElse(""))
                  .collect(Collectors.joining(",")));
    }
    return end(sides.get(0), TradeState.CANCELLED, note.toString());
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
    return Posting.of(ids.match(trade, attempts(ids.match(trade, 0))), Code.MATCH, Accounts.none())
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
    return Posting.of(ids.match(trade, attempts(ids.match(trade, 0))), Code.MATCH, Accounts.none())
        .with(new UserData(Id.ZERO, 0, 0))
        .with(trade.toString());
  }

  /** Advances the id of a transfer after a refusal has burnt the last one. */
  public void renew(Posting refused) {
    Id first =
        switch (refused.code()) {
          case Code.TRADE, Code.REPLACEMENT -> ids.trade(TradeNote.read(refused.note()).id());
          case Code.REFERENCE -> ids.trade(TradeReference.read(refused.note()).id());
          case Code.REQUEST -> ids.request(refused.note(), 0);
          case Code.MATCH -> ids.match(trades(refused.note()).get(0), 0);
          case Code.END -> ids.end(trades(refused.note()).get(0));
          default -> throw new IllegalArgumentException("code " + refused.code());
        };
    attempts.merge(first, 1, Integer::sum);
  }

  private int attempts(Id first) {
    return attempts.getOrDefault(first, 0);
  }

  /** The trades named by the note of a match or an end: one, or a trade and its match. */
  public static List<TradeId> trades(String note) {
    return Arrays.stream(note.split(" "))
        .filter(word -> word.indexOf('/') > 0)
        .map(TradeId::parse)
        .toList();
  }

  private Posting end(TradeId trade, TradeState end, String note) {
    return Posting.of(ids.end(trade, attempts(ids.end(trade))), Code.END, Accounts.none())
        .with(new UserData(ids.trade(trade), 0, EndNumber.of(end)))
        .with(note);
  }
}
