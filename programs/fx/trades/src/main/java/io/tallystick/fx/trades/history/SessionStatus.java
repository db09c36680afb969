package io.tallystick.fx.trades.history;

import io.tallystick.fx.trades.event.SessionEvent;
import io.tallystick.fx.trades.event.SessionEvent.Compared;
import io.tallystick.fx.trades.event.SessionEvent.Gap;
import io.tallystick.fx.trades.event.SessionEvent.NumbersApplied;
import io.tallystick.fx.trades.event.SessionEvent.NumbersSet;
import io.tallystick.fx.trades.event.SessionEvent.Received;
import io.tallystick.fx.trades.event.SessionEvent.Replayed;
import io.tallystick.fx.trades.event.SessionEvent.Stopped;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is open on a FIX session that connects out.
 *
 * @param numbers an operator's order that no server has carried out yet
 * @param gap spans all gaps whose trades have not been compared
 * @param received empty unless the session has subscribed
 */
public record SessionStatus(
    Optional<NumbersSet> numbers,
    Optional<Stopped> stop,
    Optional<Gap> gap,
    Optional<Received> received) {
  public static final SessionStatus CLEAR =
      new SessionStatus(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  SessionStatus after(SessionEvent event) {
    if (event instanceof Stopped stopped) {
      return new SessionStatus(numbers, Optional.of(stopped), gap, received);
    } else if (event instanceof NumbersSet set) {
      return new SessionStatus(Optional.of(set), Optional.empty(), gap, received);
    } else if (event instanceof NumbersApplied applied) {
      // A server records its events in order, so a stop before this one is outdated.
      return new SessionStatus(
          numbers.filter(set -> !set.at().equals(applied.setAt())),
          Optional.empty(),
          gap,
          received);
    } else if (event instanceof Gap later) {
      return new SessionStatus(
          numbers, stop, Optional.of(span(gap.orElse(later), later)), received);
    } else if (event instanceof Received progress) {
      return new SessionStatus(numbers, stop, gap, Optional.of(progress));
    }
    Instant until = event instanceof Replayed replayed ? replayed.to() : ((Compared) event).to();
    return new SessionStatus(
        numbers,
        stop,
        gap.filter(open -> open.to().isAfter(until))
            .map(open -> new Gap(open.session(), latest(open.from(), until), open.to())),
        received);
  }

  private static Gap span(Gap one, Gap other) {
    Instant from = one.from().isBefore(other.from()) ? one.from() : other.from();
    return new Gap(one.session(), from, latest(one.to(), other.to()));
  }

  private static Instant latest(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  /** The events that restore it, in their order. */
  List<SessionEvent> events() {
    return Stream.of(numbers, stop, gap, received).<SessionEvent>flatMap(Optional::stream).toList();
  }
}
