package io.tallystick.fx.trades.event.trade;

import io.tallystick.base.Checks;
import io.tallystick.client.UserData;
import io.tallystick.fx.trades.book.ChangeState;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The final state of one side, as {@code SETTLED A/1 B/9}. The first one recorded stands.
 *
 * @param successors the replacements in whose favour it was cancelled. The note then ends with the
 *     ids of the trade's and of its match's successor, as {@code replaced=18,10}; either may be
 *     empty
 */
public record TradeEnded(
    TradeState state, TradeId trade, Optional<TradeId> match, List<TradeId> successors)
    implements Event {
  private static final Ids IDS = new Ids();
  private static final String REPLACED = " replaced=";

  /** In the order of their numbers in {@code user_data_32}, from 1. */
  private static final List<TradeState> ENDS =
      List.of(TradeState.SETTLED, TradeState.CANCELLED, TradeState.FAILED, TradeState.EXPIRED);

  public TradeEnded {
    Checks.that(state.isEnd(), "a trade ends in a final state");
  }

  public static TradeEnded of(TransferRow row) {
    String note = row.note();
    int replaced = note.indexOf(REPLACED);
    String[] words = (replaced < 0 ? note : note.substring(0, replaced)).split(" ");
    TradeId trade = TradeId.parse(words[1]);
    Optional<TradeId> match =
        words.length > 2 ? Optional.of(TradeId.parse(words[2])) : Optional.empty();
    List<TradeId> successors = new ArrayList<>();
    if (replaced >= 0) {
      String[] ids = note.substring(replaced + REPLACED.length()).split(",");
      for (int side = 0; side < ids.length; side++) {
        if (!ids[side].isEmpty()) {
          successors.add(new TradeId((side == 0 ? trade : match.orElseThrow()).bank(), ids[side]));
        }
      }
    }
    return new TradeEnded(TradeState.valueOf(words[0]), trade, match, successors);
  }

  /** The id of the first attempt, which is nearly always the recorded one. */
  public static Id id(TradeId trade) {
    return id(trade, 0);
  }

  private static Id id(TradeId trade, int attempt) {
    return IDS.attempt("end/" + trade, attempt);
  }

  /** The parts of the note of any trade that ends in a state, for a dialog's terms. */
  public static String[] notePattern(TradeState state) {
    return new String[] {state + " ", ""};
  }

  /** Its {@code user_data_128} is the id of the trade's capture. */
  Posting posting(int attempt) {
    return Posting.of(id(trade, attempt), code(), Accounts.none())
        .with(new UserData(IDS.trade(trade), 0, ENDS.indexOf(state) + 1))
        .with(note());
  }

  @Override
  public int code() {
    return Code.END;
  }

  @Override
  public String note() {
    String note = state + " " + trade + match.map(other -> " " + other).orElse("");
    if (successors.isEmpty()) {
      return note;
    }
    return note
        + REPLACED
        + successorId(trade)
        + match.map(other -> ',' + successorId(other)).orElse("");
  }

  @Override
  public String text() {
    String end =
        state == TradeState.CANCELLED ? "was cancelled" : state.name().toLowerCase(Locale.ROOT);
    return "Trade %s%s %s%s."
        .formatted(
            trade,
            match.map(other -> ", matched with " + other + ',').orElse(""),
            end,
            successor(trade).map(next -> " in favour of " + next).orElse(""));
  }

  private Optional<TradeId> successor(TradeId side) {
    return ChangeState.ended(side, successors).successor();
  }

  private String successorId(TradeId side) {
    return successor(side).map(TradeId::id).orElse("");
  }
}
