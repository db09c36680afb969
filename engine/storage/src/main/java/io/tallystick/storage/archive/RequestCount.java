package io.tallystick.storage.archive;

import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/**
 * Counts the HTTP requests that a store has answered, including the pages of a listing and the
 * SDK's retries. The synchronous client sends them on the caller's thread.
 */
final class RequestCount implements ExecutionInterceptor {
  @SuppressWarnings("ThreadLocalUsage") // Each client has its own counts.
  private final ThreadLocal<Long> counts = ThreadLocal.withInitial(() -> 0L);

  @Override
  public void afterTransmission(Context.AfterTransmission context, ExecutionAttributes attributes) {
    counts.set(counts.get() + 1);
  }

  long ofThisThread() {
    return counts.get();
  }
}
