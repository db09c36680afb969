package io.tallystick.fx.formats.file;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.MessageHeading;
import io.tallystick.fx.trades.booking.RefusedReports;
import io.tallystick.fx.trades.desk.Desk;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** At a bank's own desk, makes a task of each refusal in a file. A club only answers the sender. */
final class RefusalTasks {
  private final Desk desk;
  private final Optional<String> sender;

  /** By line, since a row makes up only for the refusals before it. */
  private final SortedMap<Long, Consumer<RefusedReports>> pending = new TreeMap<>();

  /**
   * @param sender the bank whose folder has the file; empty for an operator's import
   */
  RefusalTasks(Desk desk, Optional<String> sender) {
    this.desk = desk;
    this.sender = sender;
  }

  void refused(long line, MessageHeading heading, TallystickException refusal) {
    String bank =
        sender.orElse(
            desk.rules().tables().members().containsKey(heading.bank()) ? heading.bank() : "");
    pending.merge(
        line,
        tasks -> tasks.raiseWithinLimit(heading.from(bank).refused(refusal)),
        Consumer::andThen);
  }

  void applied(WaitingChanges.Submitted one) {
    one.result()
        .refusal()
        .ifPresentOrElse(
            refusal -> refused(one.number(), one.heading(), refusal),
            () ->
                pending.merge(
                    one.number(),
                    tasks -> tasks.endSupersededBy(one.message(), one.result()),
                    Consumer::andThen));
  }

  /** Returns once the ledger has the tasks. */
  void write() {
    if (desk.rules().intake().keepsRefusals()) {
      RefusedReports tasks = desk.refusedReports();
      pending.values().forEach(step -> step.accept(tasks));
    }
    pending.clear();
  }
}
