package io.tallystick.fx.club.net;

import java.time.LocalDate;
import java.util.Comparator;

/**
 * A member's net position.
 *
 * @param amount minor units; positive to receive, negative to pay
 */
public record Net(Position position, long amount) {
  /** Position of a member in one currency on one value date. */
  public record Position(String member, String currency, LocalDate valueDate)
      implements Comparable<Position> {
    private static final Comparator<Position> ORDER =
        Comparator.comparing(Position::member)
            .thenComparing(Position::currency)
            .thenComparing(Position::valueDate);

    @Override
    public int compareTo(Position other) {
      return ORDER.compare(this, other);
    }
  }
}
