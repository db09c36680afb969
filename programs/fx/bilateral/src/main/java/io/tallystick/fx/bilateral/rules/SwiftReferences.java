package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.KeyedIds;
import java.util.Locale;

/** The references of our confirmations, which have at most 16 of Swift's characters. */
public final class SwiftReferences {
  private static final int LENGTH_MAX = 16;

  private SwiftReferences() {}

  /** The id of our trade or message if it fits, and otherwise a digest of it. */
  public static String of(TradeId ours) {
    return ours.id().length() <= LENGTH_MAX && ours.id().indexOf('_') < 0
        ? ours.id()
        : KeyedIds.hex(new Ids().digest(ours.toString()))
            .substring(0, LENGTH_MAX)
            .toUpperCase(Locale.ROOT);
  }
}
