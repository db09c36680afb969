package io.tallystick.fx.trades.book;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The messages of one bank that have the same reference, each from another venue.
 *
 * <p>The first is stored under the reference itself, the next under {@code 1001~2}, and so on
 * without gaps. Two desks that store different messages under one number collide on the ledger.
 *
 * @param others those of other venues, of files and of releases without venues, oldest first. The
 *     search ends at {@code own}
 * @param own that of the sender's venue; for a file, the one without a venue
 * @param free the first unused number, unless {@code own} is present
 */
record ReferenceUses(List<TradeReference> others, Optional<TradeReference> own, int free) {
  static final char SEPARATOR = '~';

  static ReferenceUses of(TradeVersions versions, TradeMessage sender, String reference) {
    List<TradeReference> others = new ArrayList<>();
    for (int number = 1; ; number++) {
      Optional<TradeReference> use =
          versions.message(TradeId.ofReference(sender.bank(), numbered(reference, number)));
      if (use.isEmpty()) {
        return new ReferenceUses(others, Optional.empty(), number);
      }
      // With another number, it is a different reference that merely looks like this one's.
      if (use.get().number() == number) {
        if (sender.isFromVenueOf(use.get())) {
          return new ReferenceUses(others, use, number);
        }
        others.add(use.get());
      }
    }
  }

  /** The reference under which the message with this number is stored and shown. */
  static String numbered(String reference, int number) {
    return number == 1 ? reference : reference + SEPARATOR + number;
  }

  /** The reverse of {@link #numbered}. */
  static String stated(String stored, int number) {
    return number == 1 ? stored : stored.substring(0, stored.lastIndexOf(SEPARATOR));
  }
}
