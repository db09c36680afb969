package io.tallystick.client;

import io.tallystick.base.TallystickException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sends calls in one request, and finds the result or failure of each. It completes no call itself,
 * since that runs the callers' code. Used once, by one thread.
 */
final class CombinedRequest {
  /** Only a request with one row reaches the policy of a guarded account. */
  private static final String AUTHORISATION_REQUIRED = "authorisation_required";

  /** Submits a JSON list, with retries. */
  @FunctionalInterface
  interface Sender {
    /**
     * @throws TallystickException as {@link LedgerClient#submit}
     */
    Delivery<Submission> send(byte[] body, int rows);
  }

  private final Sender sender;
  private final List<Runnable> completions = new ArrayList<>();
  private final List<CombinedCall> alone = new ArrayList<>();

  private CombinedRequest(Sender sender) {
    this.sender = sender;
  }

  static CombinedRequest send(Sender sender, List<CombinedCall> calls) {
    CombinedRequest request = new CombinedRequest(sender);
    request.send(calls);
    return request;
  }

  /** One for each call that has its outcome. */
  List<Runnable> completions() {
    return completions;
  }

  /** The other calls: they did not enter the ledger, and require a request of their own. */
  List<CombinedCall> alone() {
    return alone;
  }

  private void send(List<CombinedCall> calls) {
    if (calls.isEmpty()) {
      return;
    }
    Delivery<Submission> answer;
    try {
      answer = sender.send(CombinedCall.body(calls), calls.size());
    } catch (RuntimeException | Error failure) {
      if (calls.size() > 1 && failure instanceof TallystickException known && isOfARow(known)) {
        split(calls, known.row());
      } else {
        calls.forEach(call -> completions.add(() -> call.fail(failure)));
      }
      return;
    }
    distribute(calls, answer);
  }

  private void distribute(List<CombinedCall> calls, Delivery<Submission> delivery) {
    Submission answer = delivery.response();
    for (int row = 0; row < calls.size(); row++) {
      CombinedCall call = calls.get(row);
      RowResult result = answer.rows().get(row);
      if (calls.size() == 1) {
        complete(call, answer, delivery.followsLoss());
      } else if (result.result().equals(AUTHORISATION_REQUIRED)) {
        // A lost copy has several rows too, so it cannot settle this one.
        alone.add(call);
      } else {
        complete(call, new Submission(List.of(result), Optional.empty()), delivery.followsLoss());
      }
    }
  }

  private void complete(CombinedCall call, Submission own, boolean followsLoss) {
    try {
      LateCopies.ofTransfers(own.rows(), followsLoss);
      completions.add(() -> call.result().complete(own));
    } catch (TallystickException unknown) {
      completions.add(() -> call.fail(unknown));
    }
  }

  /**
   * Whether one row can have caused the refusal. No row entered then: after a lost response, {@link
   * Retries} reports every refusal as an unknown outcome.
   */
  private static boolean isOfARow(TallystickException refusal) {
    return switch (refusal.kind()) {
      case INVALID, UNPROCESSABLE, TOO_LARGE, NOT_FOUND, CONFLICT -> true;
      case FORBIDDEN -> refusal.row() != TallystickException.NO_ROW;
      default -> false;
    };
  }

  /**
   * Sends the named row alone, so that its caller gets a failure that describes only its own
   * transfer. The other rows go in halves: a body is refused for its first faulty row only, and
   * with many of them, taking out one at a time would take quadratic time.
   */
  private void split(List<CombinedCall> calls, int namedRow) {
    List<CombinedCall> others = new ArrayList<>(calls);
    if (namedRow >= 0 && namedRow < calls.size()) {
      alone.add(others.remove(namedRow));
    }
    int half = others.size() / 2;
    send(others.subList(0, half));
    send(others.subList(half, others.size()));
  }
}
