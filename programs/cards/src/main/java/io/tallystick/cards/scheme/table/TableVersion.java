package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.event.table.TableChanged;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A version of a table that members get, since their fees depend on it.
 *
 * @param change the transfer that put it in force
 */
public record TableVersion(TableName table, Settled change) {
  private static final List<TableName> OF_FEES =
      List.of(TableName.BINS, TableName.INTERCHANGE, TableName.SCHEME_FEES, TableName.REASONS);

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSSSSSSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** Those that were in force during a period, in nanoseconds since 1970. */
  public static List<TableVersion> inForce(Catalogue catalogue, long fromNs, long toNs) {
    List<TableVersion> versions = new ArrayList<>();
    for (TableName table : OF_FEES) {
      Optional<Settled> change = catalogue.inForce(table, toNs);
      while (change.isPresent()) {
        versions.add(new TableVersion(table, change.get()));
        long sinceNs = change.get().timestampNs();
        change = sinceNs > fromNs ? catalogue.inForce(table, sinceNs - 1) : Optional.empty();
      }
    }
    return versions;
  }

  /** A time in a form that suits a file's name, and that sorts as text. */
  public static String time(Instant time) {
    return TIME.format(time);
  }

  public String fileName() {
    return "%s-%s-%d.%s"
        .formatted(
            MemberName.NETWORK,
            time(change.time()),
            TableChanged.of(change).number(),
            table.fileName());
  }
}
