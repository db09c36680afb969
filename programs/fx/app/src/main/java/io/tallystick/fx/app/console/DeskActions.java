package io.tallystick.fx.app.console;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.event.trade.TradeEnded;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.approval.ApprovedImports.Undone;
import io.tallystick.program.console.ImportTasks;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Term;
import io.tallystick.program.event.ImportRequested.Subject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands that every desk's tasks offer, with what each one books. */
public class DeskActions {
  /** The first argument that the request of a cancellation stores; the trade follows. */
  public static final String CANCEL = "cancel";

  private final DeskDay day;

  public DeskActions(DeskDay day) {
    this.day = day;
  }

  /** The arguments of a command before its fields. */
  public static List<String> fx(String... words) {
    return Stream.concat(Stream.of("fx"), Stream.of(words)).toList();
  }

  /** A command without fields. */
  public Action atDesk(String button, String effect, String... words) {
    return atDesk(new Action(button, effect, fx(words)));
  }

  /** Completes an action with the folder, and with the records of any desk that catches up. */
  public Action atDesk(Action action) {
    return action
        .then(day.folder().option())
        .books(
            Term.routine(Code.TURN),
            Term.routine(Code.MATCH),
            Term.routine(Code.END, TradeEnded.notePattern(TradeState.EXPIRED)),
            Term.routine(Code.DEFAULT_RECORD),
            Term.routine(Code.SNAPSHOT),
            Term.routine(Code.SNAPSHOT_PART));
  }

  /** The tasks of approved requests that are not carried out. */
  public List<Task> ofApprovedRequests() {
    return ImportTasks.ofFx(day.ledger(), day.clock().now(), this::again);
  }

  /** A dropped amendment has no step here: trades that are still unmatched have a task. */
  private Optional<Action> again(Undone dropped) {
    List<String> arguments = dropped.arguments();
    if (dropped.request().subject() != Subject.TRADE_CHANGE || !arguments.get(0).equals(CANCEL)) {
      return Optional.empty();
    }
    return day.find(arguments.get(1)).filter(view -> !view.state().isEnd()).map(this::cancel);
  }

  public Action cancel(TradeView view) {
    TradeId id = view.id();
    String withMatch = view.match().map(match -> ", and its match " + match).orElse("");
    String effect = "Cancels " + describe(view.trade()) + withMatch + ". This is final.";
    Action cancel =
        new Action("Cancel " + view.trade().label(), effect, fx("trade", "cancel", id.toString()));
    cancel.concerns(id);
    view.match().ifPresent(cancel::concerns);
    cancel.books(cancelled(id, view.match(), List.of()));
    view.match().ifPresent(match -> cancel.books(cancelled(match, Optional.of(id), List.of())));
    return atDesk(cancel).drastic();
  }

  protected static Term cancelled(
      TradeId trade, Optional<TradeId> match, List<TradeId> successors) {
    return Term.marker(
        Code.END, new TradeEnded(TradeState.CANCELLED, trade, match, successors).note());
  }

  protected String describe(Trade trade) {
    return "%s (%s pays %s and receives %s from %s on %s)"
        .formatted(
            trade.label(),
            trade.party(),
            day.named(trade.paidAmount(), trade.paidCurrency()),
            day.named(trade.receivedAmount(), trade.receivedCurrency()),
            trade.counterparty(),
            trade.terms().valueDate());
  }
}
