package io.tallystick.fx.trades.event.trade;

import io.tallystick.client.UserData;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/**
 * The match of one side, as {@code A/1 B/9}. The first one recorded stands.
 *
 * @param match empty for a trade that ends alone. It takes the id so that no desk can match it
 */
public record TradeMatched(TradeId trade, Optional<TradeId> match) implements Event {
  private static final Ids IDS = new Ids();

  public static TradeMatched of(TransferRow row) {
    String[] words = row.note().split(" ");
    return new TradeMatched(
        TradeId.parse(words[0]),
        words.length > 1 ? Optional.of(TradeId.parse(words[1])) : Optional.empty());
  }

  /** Its {@code user_data_128} is the id of the match's capture. */
  Posting posting(int attempt) {
    return Posting.of(IDS.attempt("match/" + trade, attempt), code(), Accounts.none())
        .with(new UserData(match.map(IDS::trade).orElse(Id.ZERO), 0, 0))
        .with(note());
  }

  @Override
  public int code() {
    return Code.MATCH;
  }

  @Override
  public String note() {
    return trade + match.map(other -> " " + other).orElse("");
  }

  @Override
  public String text() {
    return "Trade "
        + trade
        + match.map(other -> " matches " + other).orElse(" ends without a match")
        + '.';
  }
}
