package io.tallystick.fx.trades.history;

import static io.tallystick.fx.trades.history.StepResult.NO_ROW;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Attempts;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.event.Turn;
import io.tallystick.fx.trades.history.StepResult.Kind;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.TransferResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Takes the desk's numbered steps. A step carries the digest of its rows: if two desks submit the
 * same number, the first moves money and the other learns that its view is stale.
 */
public final class Steps {

  /** Most rows of a step, without its own. */
  public static final int ROWS_MAX = Ledger.ROWS_MAX - 1;

  private final History history;
  private final TableVersions tables;

  /**
   * The steps of one desk.
   *
   * @param tables versions of the tables that the desk uses
   */
  public Steps(History history, TableVersions tables) {
    this.history = history;
    this.tables = tables;
  }

  /** The refusal of a desk whose tables have been replaced. */
  public static TallystickException tablesChanged() {
    return DeskError.TABLES_CHANGED.error(
        "new tables came into force during this command: run it again");
  }

  /** The note and the further rows of a step. */
  public record Step(Turn.Kind kind, String about, List<Posting> rows) {}

  /**
   * Takes one step, and plans it again whenever another desk was first or a refusal burnt its ids.
   *
   * @param what the action, for a refusal
   * @param plan by attempt from 0; empty if there is nothing to do
   * @return false if the plan was empty
   */
  public boolean take(String what, IntFunction<Optional<Step>> plan) {
    Retries retries = new Retries(what);
    while (true) {
      Optional<StepResult> result =
          plan.apply(retries.attempt())
              .map(step -> take(new Turn(step.kind, step.about), step.rows));
      if (result.isEmpty() || result.get().kind() == Kind.DONE) {
        return result.isPresent();
      }
      retries.after(result.get());
    }
  }

  /**
   * Takes the step after the last known one and waits for the answer. Steps are numbered, so money
   * never moves under tables that this desk has not read.
   */
  public StepResult take(Turn turn, List<Posting> rows) {
    Checks.inRange(rows.size(), 0, ROWS_MAX, "rows of a step");
    if (turn.kind() != Turn.Kind.TABLES && !history.turns().tables().equals(tables)) {
      throw tablesChanged();
    }
    long number = history.turns().last() + 1;
    StepResult result =
        Attempts.first(
            attempt ->
                Optional.of(submit(turn, rows, number, attempt)).filter(one -> !isTurnUsedUp(one)));
    if (history.turns().last() < number) {
      // Another desk took the step, possibly with the same rows.
      history.catchUp();
    }
    return result;
  }

  private StepResult submit(Turn turn, List<Posting> rows, long number, int attempt) {
    List<Posting> chain = new ArrayList<>(rows.size() + 1);
    chain.add(turn.posting(number, attempt, rows));
    chain.addAll(rows);
    return judge(history.submit(Ops.chain(chain)));
  }

  /**
   * Whether an earlier refusal has burnt the step's id, so that the next attempt is due. Such
   * refusals occur while the desk's accounts are closed, and are thrown.
   */
  private static boolean isTurnUsedUp(StepResult result) {
    boolean isTurn =
        result.kind() == Kind.REFUSED && result.row() == NO_ROW && result.refusal().isBurnt();
    if (isTurn && !result.refusal().is(TransferResult.ID_ALREADY_FAILED)) {
      throw Refusals.error("step of the desk", result.refusal());
    }
    return isTurn;
  }

  private static StepResult judge(List<RowResult> results) {
    if (results.get(0).isSettled()) {
      // In a chain that was submitted before, only the first row reports it.
      return new StepResult(Kind.DONE, NO_ROW, results.get(0));
    }
    if (results.get(0).isTakenOtherwise()) {
      return new StepResult(Kind.TURN_TAKEN, NO_ROW, results.get(0));
    }
    ChainResult cause = ChainResult.of(results);
    Checks.that(
        !cause.is(TransferResult.LINKED_EVENT_FAILED),
        "a refused chain names the row that broke it");
    return new StepResult(Kind.REFUSED, cause.row() - 1, cause.result());
  }
}
