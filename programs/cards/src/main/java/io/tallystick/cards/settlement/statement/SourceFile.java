package io.tallystick.cards.settlement.statement;

import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.program.ledger.LedgerLookups;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The clearing file that a booking comes from.
 *
 * @param name such as {@code A/1}
 * @param accepted decides which tables apply to its records
 */
public record SourceFile(String name, Instant accepted) {
  /** Finds the files of bookings, by the id that each has in {@code user_data_128}. */
  public static Function<Settled, Optional<SourceFile>> finder(LedgerLookups ledger) {
    Map<Id, Optional<SourceFile>> known = new HashMap<>();
    return booking ->
        booking.data().data128().equals(Id.ZERO)
            ? Optional.empty()
            : known.computeIfAbsent(
                booking.data().data128(), id -> ledger.find(id).flatMap(SourceFile::of));
  }

  private static Optional<SourceFile> of(Settled acceptance) {
    return FileAccepted.read(acceptance)
        .map(file -> new SourceFile(file.name(), acceptance.time()));
  }
}
