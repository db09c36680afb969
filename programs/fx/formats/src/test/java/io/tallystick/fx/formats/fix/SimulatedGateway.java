package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** A gateway's queue and desk, served on the thread of the simulation. */
final class SimulatedGateway {
  private final Function<DeskRules, Desk> opener;
  private final DeskQueue queue;
  private Optional<Desk> desk = Optional.empty();
  private boolean isBusy;

  SimulatedGateway(Ledger ledger, DeskRules rules, Path snapshot) {
    this(rules, inForce -> Clubs.open(ledger, inForce, snapshot, () -> Samples.CAPTURE));
  }

  SimulatedGateway(DeskRules rules, Function<DeskRules, Desk> opener) {
    this.opener = opener;
    this.queue = new DeskQueue(rules, this::desk);
  }

  private Desk desk(DeskRules rules) {
    desk = desk.or(() -> Optional.of(opener.apply(rules)));
    return desk.orElseThrow();
  }

  void restart(boolean withSnapshot) {
    if (withSnapshot) {
      desk.ifPresent(Desk::save);
    }
    desk = Optional.empty();
  }

  DeskQueue queue() {
    return queue;
  }

  /** Takes a turn, unless it is waiting for the ledger in one. Returns whether it did. */
  boolean serve() {
    if (isBusy) {
      return false;
    }
    isBusy = true;
    try {
      queue.serve(Duration.ZERO);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    } catch (CompletionException | TallystickException outage) {
      // The queue has failed the reports as well, which is how their sessions learn of it.
      assertThat(Failures.isOutage(outage)).isTrue();
    } finally {
      isBusy = false;
    }
    return true;
  }
}
