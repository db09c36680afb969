package io.tallystick.api.endpoint.submission;

import io.tallystick.api.encode.IdText;
import io.tallystick.api.encode.OutcomeJson;
import io.tallystick.api.endpoint.AsyncLoop;
import io.tallystick.api.endpoint.submission.RowFates.Fate;
import io.tallystick.api.format.Json;
import io.tallystick.api.http.Answer;
import io.tallystick.api.http.Problem;
import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/**
 * Determines the outcome of a submission whose result was lost, by looking up its ids after a read
 * barrier. If every row is found, the response is that of a retry; otherwise it is 504 with the
 * rows found.
 */
final class LostOutcome {
  private static final int GATEWAY_TIMEOUT = 504;
  private static final long RETRY_AFTER_MS = 1_000;

  private final RowFates fates;

  LostOutcome(RowFates fates) {
    this.fates = fates;
  }

  /**
   * The response for a body with an unknown outcome.
   *
   * @param ids the rows' ids as written, or null if only the records contain them
   * @param encoder builds the response that a timely outcome would have had
   */
  CompletionStage<Answer> resolve(Body body, List<String> ids, OutcomeEncoder encoder) {
    return AsyncLoop.ask(body.rows(), row -> fates.of(body, row))
        .handle(
            (found, failure) -> {
              if (failure != null) {
                return unknown(body, ids);
              }
              boolean all = found.stream().allMatch(Optional::isPresent);
              return all ? encoder.encode(outcome(found)) : unknown(body, ids, found);
            });
  }

  private static Outcome outcome(List<Optional<Fate>> fates) {
    int n = fates.size();
    int[] results = new int[n];
    long[] timestamps = new long[n];
    int[] firstResults = new int[n];
    long[] firstTimestamps = new long[n];
    long[] amounts = new long[n];
    for (int row = 0; row < n; row++) {
      Fate fate = fates.get(row).orElseThrow();
      amounts[row] = fate.amount();
      results[row] = fate.result();
      timestamps[row] = fate.timestamp();
      firstResults[row] = fate.firstResult();
      firstTimestamps[row] = fate.firstTimestamp();
    }
    return new Outcome(0, results, timestamps, firstResults, firstTimestamps, amounts, null);
  }

  /** The 504 response if no lookup was possible. */
  static Problem unknown(Body body, List<String> ids) {
    return unknown(body, ids, List.of());
  }

  /** The 504 response; {@code fates} is empty if no lookup was possible. */
  private static Problem unknown(Body body, List<String> ids, List<Optional<Fate>> fates) {
    List<Integer> found = new ArrayList<>();
    for (int row = 0; row < fates.size(); row++) {
      if (fates.get(row).isPresent()) {
        found.add(row);
      }
    }
    IntFunction<String> idOf = row -> ids == null ? idOfRecord(body, row) : ids.get(row);
    return problem(
        json -> {
          json.writeNumberField("rows", body.rows());
          json.writeArrayFieldStart("found");
          for (int row : found) {
            Fate fate = fates.get(row).orElseThrow();
            json.writeStartObject();
            json.writeNumberField("row", row);
            json.writeStringField("id", idOf.apply(row));
            json.writeStringField("result", OutcomeJson.wireName(body.kind(), fate.result()));
            json.writeStringField("timestamp", Long.toString(fate.timestamp()));
            json.writeEndObject();
          }
          json.writeEndArray();
        });
  }

  private static String idOfRecord(Body body, int row) {
    int at = row * Body.RECORD_BYTES;
    return IdText.of(
        TransferRequest.idHigh(body.records(), at), TransferRequest.idLow(body.records(), at));
  }

  private static Problem problem(Json.Document more) {
    return new Problem(
        GATEWAY_TIMEOUT,
        CommonError.OUTCOME_UNKNOWN.code(),
        "It is unknown whether these rows settled. Send the same body again with the same ids:"
            + " rows that have settled return exists, and nothing settles twice.",
        null,
        TallystickException.NO_ROW,
        null,
        RETRY_AFTER_MS,
        true,
        more,
        null);
  }

  static boolean isUnknown(Answer answer) {
    return answer instanceof Problem problem && problem.status() == GATEWAY_TIMEOUT;
  }
}
