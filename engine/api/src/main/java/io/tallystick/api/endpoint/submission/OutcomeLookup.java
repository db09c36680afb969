package io.tallystick.api.endpoint.submission;

import io.tallystick.api.endpoint.Deadline;
import io.tallystick.api.endpoint.EdgeContext;
import io.tallystick.api.http.Answer;
import io.tallystick.base.CommonError;
import io.tallystick.settlement.Body;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Looks up the rows of a body whose result was lost, and limits the time that this takes. */
public final class OutcomeLookup {
  private final EdgeContext context;
  private final LostOutcome lostOutcome;

  public OutcomeLookup(EdgeContext context, MemberLookup members) {
    this.context = context;
    this.lostOutcome = new LostOutcome(new RowFates(context.lookups(), members));
  }

  /** The response from stored records alone, see {@link LostOutcome}. */
  public CompletionStage<Answer> lookUp(Body body, List<String> ids, OutcomeEncoder encoder) {
    return Deadline.within(
            context.system(),
            lostOutcome.resolve(body, ids, encoder),
            Duration.ofMillis(context.settings().timeouts().outcomeLookupMs()),
            () -> CommonError.OUTCOME_UNKNOWN.error("the lookup did not complete"))
        .exceptionally(failure -> LostOutcome.unknown(body, ids));
  }
}
