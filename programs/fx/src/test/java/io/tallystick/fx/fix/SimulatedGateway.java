package io.tallystick.fx.fix;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.desk.Samples;
import io.tallystick.fx.trade.TradeMessage;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.fx.trade.booking.Capture;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/** A gateway's queue and desk, served on the thread of the session that waits for them. */
final class SimulatedGateway implements SharedDesk {
  private final Ledger ledger;
  private final DeskRules rules;
  private final Path snapshot;
  private DeskQueue queue;
  private Desk desk;
  private boolean isBusy;

  SimulatedGateway(Ledger ledger, DeskRules rules, Path snapshot) {
    this.ledger = ledger;
    this.rules = rules;
    this.snapshot = snapshot;
    restart(/* withSnapshot= */ false);
  }

  void restart(boolean withSnapshot) {
    if (withSnapshot && desk != null) {
      desk.save();
    }
    queue =
        new DeskQueue(
            rules,
            inForce -> {
              desk = Desk.open(ledger, inForce, snapshot, () -> Samples.CAPTURE);
              return desk;
            });
  }

  /** Whether it waits for the ledger. */
  boolean isBusy() {
    return isBusy;
  }

  @Override
  public DeskRules rules() {
    return rules;
  }

  @Override
  public List<Capture> apply(List<TradeMessage> messages) {
    CompletableFuture<List<Capture>> captures = queue.submit(messages);
    isBusy = true;
    try {
      queue.serve();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    } catch (CompletionException | TallystickException outage) {
      // The queue has failed the job as well, which is how its session learns of it.
      return captures.join();
    } finally {
      isBusy = false;
    }
    return captures.join();
  }

  @Override
  public List<TradeView> trades(Predicate<TradeView> criteria) {
    throw new UnsupportedOperationException("simulated venues request no trades");
  }
}
