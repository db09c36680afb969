package io.tallystick.fx.ledger;

import io.tallystick.client.UserData;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeNote;
import io.tallystick.fx.trade.TradeState;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
 * <p>These transfers are refused only while the desk's accounts are closed. That burns the id, and
 * {@link #renew} advances it. Not thread-safe.
 */
public final class TradeRows {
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
    String note = TradeNote.write(trade);
    TradeId id = trade.id();
    String uti = trade.references().uti();
    UserData content = new UserData(ids.digest(note), 0, 0);
    Posting capture =
        Posting.of(ids.trade(id, attempts(ids.trade(id))), Code.TRADE, Accounts.none())
            .with(content)
            .with(note);
    if (uti.isEmpty()) {
      return List.of(capture);
    }
    Posting claim =
        Posting.of(ids.uti(id.bank(), uti, utiAttempt), Code.UTI, Accounts.none())
            .with(content)
            .with(id.toString());
    return Ops.chain(List.of(claim, capture));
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
    Posting none =
        Posting.of(ids.match(trade, attempts(ids.match(trade, 0))), Code.MATCH, Accounts.none())
            .with(new UserData(Id.ZERO, 0, 0))
            .with(trade.toString());
    return Ops.chain(List.of(none, end(trade, end, end + " " + trade)));
  }

  /** Advances the id of a transfer after a refusal has burnt the last one. */
  public void renew(Posting refused) {
    Id first =
        switch (refused.code()) {
          case Code.TRADE -> ids.trade(TradeNote.read(refused.note()).id());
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
