package io.tallystick.api.endpoint.submission;

import io.tallystick.account.AccountAnswer;
import io.tallystick.api.endpoint.AccountDocuments;
import io.tallystick.api.http.Answer;
import io.tallystick.participant.Submitter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Responds to a body that is waiting for approvals, with the document of its account's actor. */
@FunctionalInterface
public interface WaitingResponder {
  /** Returns the actor's document unchanged. */
  WaitingResponder AS_WRITTEN =
      (document, sender, id) ->
          CompletableFuture.completedStage(AccountDocuments.asWritten(document));

  /**
   * Called at most once for a submission, in place of the {@link OutcomeEncoder}: usually on the
   * connection's thread, but possibly on any other, so it must not block.
   *
   * @param id the id of the only row as written; null for several rows, or if only the record
   *     contains it
   */
  CompletionStage<Answer> respond(AccountAnswer document, Submitter sender, String id);
}
