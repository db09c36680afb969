package io.tallystick.program.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.error.ProgramError;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Reads each address at most every two seconds, however many readers there are. */
final class PageReader {

  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** A read that takes longer is a reason to check whether the ledger responds. */
  private static final long PROMPT_MS = 1_000;

  /** With that check, the wait stays below the 15 s after which a browser gives up. */
  private static final long WAIT_MS = 9_000;

  static final int ADDRESSES_MAX = 64;

  private final List<String> options;
  private final Executor thread;
  private final BooleanSupplier ledgerResponds;
  private final Map<Address, Reading> latest = new HashMap<>();

  private record Reading(CompletableFuture<byte[]> content, long begunNanos) {}

  /**
   * @param options appended to each command on a page
   * @param thread the only one on which pages are read
   */
  PageReader(List<String> options, Executor thread, BooleanSupplier ledgerResponds) {
    this.options = options;
    this.thread = thread;
    this.ledgerResponds = ledgerResponds;
  }

  /**
   * A page as JSON.
   *
   * @throws TallystickException if the page fails, or UNAVAILABLE if it takes too long
   */
  byte[] read(ConsolePage page, Address address) throws InterruptedException {
    return await(reading(page, address));
  }

  /** The actions of a page, from a reading that begins after this call. */
  List<Action> offers(ConsolePage page, Address address) throws InterruptedException {
    return await(CompletableFuture.supplyAsync(() -> page.read().apply(address).actions(), thread));
  }

  /** Drops what was read, after a booking. */
  synchronized void forget() {
    latest.clear();
  }

  private <T> T await(CompletableFuture<T> content) throws InterruptedException {
    Optional<T> prompt = await(content, PROMPT_MS);
    if (prompt.isPresent()) {
      return prompt.get();
    }
    // The program's client retries for minutes, while the browser would show old figures as new.
    if (!ledgerResponds.getAsBoolean()) {
      throw LedgerRequests.unreachable();
    }
    return await(content, WAIT_MS)
        .orElseThrow(() -> ProgramError.READ_TIMED_OUT.error("The ledger is still being read."));
  }

  private static <T> Optional<T> await(CompletableFuture<T> content, long timeoutMs)
      throws InterruptedException {
    try {
      return Optional.of(content.get(timeoutMs, TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TallystickException known) {
        throw known;
      }
      throw new IllegalStateException("the page cannot be read: " + e.getCause(), e.getCause());
    }
  }

  private synchronized CompletableFuture<byte[]> reading(ConsolePage page, Address address) {
    long now = System.nanoTime();
    latest.values().removeIf(one -> one.content().isDone() && now - one.begunNanos() > FRESH_NANOS);
    if (!latest.containsKey(address)) {
      if (latest.values().stream().filter(one -> !one.content().isDone()).count()
          >= ADDRESSES_MAX) {
        throw ProgramError.READ_TIMED_OUT.error("Too many pages are waiting for the ledger.");
      }
      latest.put(
          address,
          new Reading(CompletableFuture.supplyAsync(() -> content(page, address), thread), now));
    }
    return latest.get(address).content();
  }

  private byte[] content(ConsolePage page, Address address) {
    ObjectNode json = page.read().apply(address).toJson(address, options);
    return json.toString().getBytes(StandardCharsets.UTF_8);
  }
}
