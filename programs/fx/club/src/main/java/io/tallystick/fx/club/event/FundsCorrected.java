package io.tallystick.fx.club.event;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;

/** An operator aligns the desk's record of its funds with the members' money. */
public record FundsCorrected(String who) implements Event {
  private static final Ids IDS = new Ids();
  private static final String PREFIX = "recorded funds corrected by ";

  public static FundsCorrected of(TransferRow row) {
    return new FundsCorrected(row.note().substring(PREFIX.length()));
  }

  /** Identifies a currency's correction with this number, and the overdraft in its chain. */
  public static String key(String currency, int number) {
    return "corrected/" + currency + '/' + number;
  }

  public static Id id(String currency, int number) {
    return IDS.of(key(currency, number));
  }

  public Posting posting(int number, Movement correction) {
    return Posting.of(id(correction.ledger(), number), code(), correction).with(note());
  }

  @Override
  public int code() {
    return Code.NOSTRO;
  }

  @Override
  public String note() {
    return PREFIX + who;
  }

  @Override
  public String text() {
    return who + " corrected the recorded funds. No member's balance changes.";
  }
}
