package io.tallystick.storage.publiclog;

import io.tallystick.api.endpoint.batch.PublicLog.WitnessState;
import io.tallystick.storage.publiclog.ForkGuard.Evidence;
import io.tallystick.storage.publiclog.WitnessCall.Answer;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.VerifierKey;
import io.tallystick.transparency.receipt.TrustPolicy.Witness;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The witnesses of a log. A checkpoint waits up to a second for those that responded quickly to the
 * last request; later signatures are added on arrival. An unavailable witness therefore delays
 * nothing, and is used again once it returns. For a single thread.
 */
final class Witnesses {
  /** Interval between requests for a signature on the same checkpoint, in seconds. */
  private static final long REPEAT_S = 5;

  private final List<WitnessCall> calls = new ArrayList<>();
  private final List<WitnessRecord> records = new ArrayList<>();
  private final InstantSource clock;
  private long repeatAt;

  /**
   * @param log the log's own keys
   */
  Witnesses(List<Witness> witnesses, List<VerifierKey> log, StoredTree tree, InstantSource clock) {
    this.clock = clock;
    List<Witness> reachable =
        witnesses.stream().filter(witness -> !witness.url().isEmpty()).toList();
    HttpClient http =
        reachable.isEmpty()
            ? null
            : HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofSeconds(1))
                .build();
    for (Witness witness : reachable) {
      WitnessRecord record = new WitnessRecord(witness, clock);
      records.add(record);
      calls.add(new WitnessCall(witness, record, log, http, tree));
    }
  }

  /** The newest checkpoints of this log that the witnesses hold; waits up to three seconds. */
  List<Evidence> inquire() {
    List<CompletableFuture<Optional<Evidence>>> asked =
        calls.stream().map(WitnessCall::inquire).toList();
    return asked.stream().flatMap(answer -> answer.join().stream()).toList();
  }

  /** Records the witnesses' signatures on a checkpoint that was stored, or sent by the leader. */
  void observe(SignedCheckpoint checkpoint) {
    records.forEach(record -> record.observe(checkpoint.text(), checkpoint.note().signatures()));
  }

  /** Only the leader sends requests, so only its view of their problems is current. */
  void clearProblems() {
    records.forEach(WitnessRecord::clear);
  }

  /** In the order of the policy. Thread-safe. */
  List<WitnessState> states() {
    return records.stream().map(WitnessRecord::state).toList();
  }

  /**
   * Requests signatures on a checkpoint.
   *
   * @param late receives responses that arrive after this call has returned
   * @param on runs {@code late}
   * @return the responses that arrived in time
   */
  List<Answer> ask(SignedCheckpoint checkpoint, Consumer<Answer> late, Executor on) {
    repeatAt = clock.instant().getEpochSecond() + REPEAT_S;
    List<CompletableFuture<Answer>> prompt = new ArrayList<>();
    for (WitnessCall witness : calls) {
      if (!witness.isBusy() && !witness.hasSigned(checkpoint.text())) {
        boolean isAwaited = witness.isPrompt();
        CompletableFuture<Answer> answer = witness.ask(checkpoint);
        if (isAwaited) {
          prompt.add(answer);
        } else {
          answer.thenAcceptAsync(late, on);
        }
      }
    }
    CompletableFuture.allOf(prompt.toArray(CompletableFuture[]::new))
        .completeOnTimeout(null, WitnessCall.PROMPT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    List<Answer> inTime = new ArrayList<>();
    for (CompletableFuture<Answer> answer : prompt) {
      if (answer.isDone()) {
        inTime.add(answer.join());
      } else {
        answer.thenAcceptAsync(late, on);
      }
    }
    return inTime;
  }

  /** Whether to repeat the request for missing signatures on a checkpoint. */
  boolean isRepeatDue(CheckpointText checkpoint) {
    return clock.instant().getEpochSecond() >= repeatAt
        && calls.stream().anyMatch(witness -> !witness.hasSigned(checkpoint));
  }
}
