package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.event.CounterpartyEvent;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.List;

/** Stops all payments to a counterparty, and resumes them. */
public final class PaymentStops {
  private final BilateralDesk desk;

  PaymentStops(BilateralDesk desk) {
    this.desk = desk;
  }

  /**
   * Needs no approval. It is a step of the desk, as each order is, so no order is booked after it.
   * A repeat also defeats a waiting request to resume.
   */
  public void stop(String counterparty, String who) {
    desk.rules().tables().requireMember(counterparty);
    desk.take(
        "stop of payments",
        key -> List.of(new CounterpartyEvent.Stopped(counterparty, who).posting(key)));
  }

  /** Needs a second person. */
  public PaymentOutcome resume(String counterparty) {
    desk.rules().tables().requireMember(counterparty);
    return desk.settlements()
        .of(counterparty)
        .stop()
        .map(
            stop ->
                desk.decisions()
                    .request(
                        "end of the stop",
                        Evidence.NONE.and("The payments were stopped by " + stop.who() + '.'),
                        key ->
                            List.of(
                                new CounterpartyEvent.Resumed(counterparty, stop.since())
                                    .posting(key))))
        .orElse(PaymentOutcome.DONE_BEFORE);
  }
}
