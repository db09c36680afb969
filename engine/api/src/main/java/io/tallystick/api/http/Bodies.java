package io.tallystick.api.http;

import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import java.util.concurrent.CompletionStage;

/**
 * Collects request bodies within limits on size, time and total memory. Returns only those that the
 * gate has admitted.
 */
public final class Bodies {

  private static final long RETRY_AFTER_MS = 1_000;

  private final BodyBudget budget;
  private final Gate gate;

  public Bodies(BodyBudget budget, Gate gate) {
    this.gate = gate;
    this.budget = budget;
  }

  /** The memory limit for all bodies. */
  public BodyBudget budget() {
    return budget;
  }

  /**
   * The body as an array of its exact length, owned by the caller.
   *
   * @param bytesMax maximum length
   * @return fails with {@code body_too_large} (TOO_LARGE), {@code bodies_in_flight} (UNAVAILABLE),
   *     {@code body_incomplete} or {@code body_timeout} (INVALID), or as {@link Gate#admit} does
   */
  public CompletionStage<byte[]> collect(ApiRequest request, int bytesMax) {
    gate.expect(request);
    return collectUnseen(request, bytesMax)
        .thenCompose(body -> admit(request, body).thenApply(ignored -> body));
  }

  /** Authenticates a request; {@code body} is null if there is none. */
  CompletionStage<Void> admit(ApiRequest request, byte[] body) {
    return gate.admit(request, body).thenAccept(request::admitted);
  }

  /**
   * Authenticates the sender of a long response again, see {@link Gate#still}. The caller must
   * check its roles again, too.
   */
  public void admitStill(ApiRequest request) {
    request.admitted(gate.still(request));
  }

  private static CompletionStage<byte[]> collectUnseen(ApiRequest request, int bytesMax) {
    return request
        .body()
        .collect(bytesMax)
        .thenApply(
            bytes -> {
              request.holds(bytes.length);
              request.times().bodyArrived(System.nanoTime());
              return bytes;
            });
  }

  /** Releases the memory of the request's body. */
  void release(ApiRequest request) {
    budget.give(request.heldBytes());
    request.holds(0);
  }

  static TallystickException tooLarge(int bytesMax) {
    return ApiError.BODY_TOO_LARGE.error(
        "A body of this type can have at most " + bytesMax + " bytes.");
  }

  static TallystickException tooManyBytes() {
    return ApiError.BODIES_IN_FLIGHT.retry(
        "The memory for bodies in flight is full.", RETRY_AFTER_MS);
  }
}
