package io.tallystick.fx.app.console.club;

import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.club.defaults.Payable;
import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.club.scheduled.CloseRecords;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The tasks of long balances whose pay-out has neither been made nor has a request. */
final class UnmadePayOuts {
  private final ClubDay day;

  UnmadePayOuts(ClubDay day) {
    this.day = day;
  }

  List<Task> tasks() {
    if (day.rules().hours().isEmpty()) {
      return List.of();
    }
    Optional<CloseRecords.Fixed> fixed = new CloseRecords(day.ledger()).latestPayOuts(day.desk());
    if (fixed.isEmpty()) {
      return List.of();
    }
    Set<PayOut> payOuts = new LinkedHashSet<>(fixed.get().payOuts());
    // The close has left out the amounts of manual requests that waited then.
    payOuts.addAll(day.nostros().withdrawnAfter(fixed.get().fixedNs()));
    payOuts.removeAll(day.nostros().requested());
    List<Task> tasks = new ArrayList<>();
    for (Payable balance : day.desk().defaults().payOuts().payable()) {
      for (PayOut one : payOuts) {
        if (balance.amount() > 0
            && one.member().equals(balance.bank())
            && one.currency().equals(balance.currency())) {
          cause(one).ifPresent(cause -> tasks.add(task(one, cause)));
        }
      }
    }
    return tasks;
  }

  /** Empty if the pay-out was made. */
  private Optional<String> cause(PayOut payOut) {
    if (day.nostros().isWithdrawn(payOut)) {
      return Optional.of("It was withdrawn.");
    }
    if (!day.desk().isPaidOut(Payment.of(payOut, ""))) {
      return Optional.of("If this task stays, the server's log has the cause.");
    }
    return day.nostros()
        .placed(payOut.key())
        .map(Placed::state)
        .filter(OrderState::isMoneyBack)
        .map(state -> "Its order was " + state.text() + '.');
  }

  private Task task(PayOut payOut, String cause) {
    String title =
        "The pay-out %s of %s to %s was not made"
            .formatted(
                payOut.reference(), day.named(payOut.amount(), payOut.currency()), payOut.member());
    return new Task(Tone.INFO, title, cause + " The next close requests what is payable then.")
        .see(Links.bank(payOut.member()));
  }
}
