package io.tallystick.api.http;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the total memory of all bodies being received or processed. Their arrays grow with the
 * received data, so a slow sender occupies at most a few times what it sent.
 */
public final class BodyBudget {
  private final long bytesMax;
  private final AtomicLong bytes = new AtomicLong();

  public BodyBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  long bytesMax() {
    return bytesMax;
  }

  boolean take(long more) {
    if (bytes.addAndGet(more) > bytesMax) {
      bytes.addAndGet(-more);
      return false;
    }
    return true;
  }

  void give(long fewer) {
    bytes.addAndGet(-fewer);
  }

  public long held() {
    return bytes.get();
  }
}
