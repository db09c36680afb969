package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.KeyedIds;
import java.util.Locale;

/** The references of our messages, which have at most 16 of Swift's characters. */
public final class SwiftReferences {
  private static final int LENGTH_MAX = 16;

  private SwiftReferences() {}

  /** The id of our trade or message if it fits, and otherwise a digest of it. */
  public static String of(TradeId ours) {
    return fitting(ours.id(), ours.toString());
  }

  /**
   * Our field 20C::NETT, as in {@code B-N260107-1}. It begins with the counterparty, since an MT950
   * names no payer, and other counterparties have a net with the same number.
   */
  public static String of(FixingName net) {
    return fitting(net.counterparty() + '-' + net.reference(), net.toString());
  }

  private static String fitting(String reference, String name) {
    return reference.length() <= LENGTH_MAX && reference.indexOf('_') < 0
        ? reference
        : KeyedIds.hex(new Ids().digest(name)).substring(0, LENGTH_MAX).toUpperCase(Locale.ROOT);
  }
}
