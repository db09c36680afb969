package io.tallystick.api.auth;

import java.util.concurrent.CompletionStage;

/** Lets a gate find a key or certificate that another node has just added. */
@FunctionalInterface
public interface ReadBarrier {
  /**
   * Completes once this node has applied everything that was settled before the call. Called when a
   * credential is unknown here, on any thread, and must not block. A gate calls it again only after
   * the previous call has completed.
   */
  CompletionStage<Long> reach();
}
