package io.tallystick.fx.defaults;

import io.tallystick.fx.history.Retries;
import io.tallystick.fx.history.StepResult;
import io.tallystick.fx.history.Steps;
import io.tallystick.fx.ledger.Ids;
import io.tallystick.fx.ledger.TurnNote;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.function.Supplier;

/** Books {@link Entries} as steps of the desk. */
final class DefaultSteps {
  private final DefaultContext desk;
  private final Steps steps;
  private final Ids ids = new Ids();

  DefaultSteps(DefaultContext desk, Steps steps) {
    this.desk = desk;
    this.steps = steps;
  }

  /**
   * Takes one step.
   *
   * @param plan called again whenever another desk was first
   * @return false if the plan was empty
   */
  boolean take(String what, Supplier<Entries> plan) {
    Retries retries = new Retries(what);
    while (true) {
      Entries entries = plan.get();
      if (entries.isEmpty()) {
        return false;
      }
      if (!entries.accounts().isEmpty()) {
        desk.ledger().open(entries.accounts());
      }
      StepResult result =
          steps.take(new TurnNote(TurnNote.Kind.DEFAULT, what), rows(entries, retries.attempt()));
      if (result.kind() == StepResult.Kind.DONE) {
        return true;
      }
      retries.after(result);
    }
  }

  /** The rows of entries for the next step. */
  List<Posting> rows(Entries entries, int attempt) {
    return entries.rows(ids, desk.history().turns().last() + 1, attempt);
  }
}
