package io.tallystick.program.console;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads one page at most every two seconds, however many readers there are. */
final class PageReader {
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long WAIT_SECONDS = 10;

  private final ConsolePage page;
  private final String options;
  private final Executor thread;

  private CompletableFuture<byte[]> latest;
  private long begunNanos;

  /**
   * @param options appended to each command on the page
   * @param thread shared by all pages of a program
   */
  PageReader(ConsolePage page, String options, Executor thread) {
    this.page = page;
    this.options = options;
    this.thread = thread;
  }

  /**
   * The page's content as JSON.
   *
   * @throws TallystickException if the page fails, or {@code read_timed_out} (UNAVAILABLE) if the
   *     ledger takes too long
   */
  byte[] json() throws InterruptedException {
    try {
      return reading().get(WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw TallystickException.of(
          ErrorKind.UNAVAILABLE, "read_timed_out", "The ledger does not respond.", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TallystickException known) {
        throw known;
      }
      throw new IllegalStateException(page.name() + " cannot be read", e.getCause());
    }
  }

  private synchronized CompletableFuture<byte[]> reading() {
    long now = System.nanoTime();
    boolean old = latest == null || now - begunNanos > FRESH_NANOS;
    if (old && (latest == null || latest.isDone())) {
      begunNanos = now;
      latest =
          CompletableFuture.supplyAsync(
              () ->
                  page.read()
                      .get()
                      .commandsWith(options)
                      .toJson()
                      .toString()
                      .getBytes(StandardCharsets.UTF_8),
              thread);
    }
    return latest;
  }
}
