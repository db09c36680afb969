package io.tallystick.cards.settlement.closing;

import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.program.ledger.Ledger;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Closes windows by the table {@code closes}. Missed closes become one. Not thread-safe. */
public final class ScheduledCloses {
  private final Catalogue catalogue;
  private final WindowClosing closing;

  /** The latest moment that is known to have had its close. */
  private Instant handled = Instant.MIN;

  public ScheduledCloses(Ledger ledger, WindowClosing closing) {
    this.catalogue = new Catalogue(ledger);
    this.closing = closing;
  }

  /** Closes the open window if that is due. Returns its number if this call closed it. */
  public Optional<Integer> run(Instant now, String who) {
    Optional<Instant> due = due(now);
    Optional<Integer> window = due.flatMap(moment -> closing.closeAt(moment, who));
    handled = due.orElse(handled);
    return window;
  }

  /** Moments before the table was loaded do not count. */
  private Optional<Instant> due(Instant now) {
    return catalogue
        .inForce(TableName.CLOSES, Long.MAX_VALUE)
        .flatMap(
            loaded ->
                catalogue
                    .asOf(Set.of(TableName.CLOSES), loaded.timestampNs())
                    .latestClose(now)
                    .filter(moment -> moment.isAfter(loaded.time()) && !moment.equals(handled)));
  }
}
