package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.client.error.ClientError;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Settled transfers and expired holds, in settlement order and without gaps. Not thread-safe,
 * except {@link #close}.
 *
 * <pre>{@code
 * for (Change change : ledger.changes(storedCursor).following()) {
 *   store(change.settled(), change.cursor()); // in one database transaction
 * }
 * }</pre>
 *
 * <p>Iterating again continues at {@link #cursor}. A change counts as handled when the loop asks
 * for the next, so the one at which a loop threw or left is delivered again.
 *
 * <p>The loop throws a {@link TallystickException}: CONFLICT if the ledger was restored from a copy
 * that is older than the cursor; UNAVAILABLE if the ledger is unreachable for longer than the
 * options allow, or the thread is interrupted.
 */
public final class ChangeFeed implements Iterable<Change>, AutoCloseable {
  /** The cursor before the first change. */
  public static final String START = "start";

  /** The cursor after all that has settled when the first iteration starts. */
  public static final String NOW = "now";

  private static final long POLL_MS = 200;

  private final ApiClient api;
  private final ListedIds ids;
  private final CountDownLatch closed = new CountDownLatch(1);
  private boolean follows;
  private String cursor;

  ChangeFeed(ApiClient api, ListedIds ids, String after) {
    this.api = api;
    this.ids = ids;
    this.cursor = after;
  }

  /** Makes this feed wait for new changes instead of ending, until it is closed. */
  public ChangeFeed following() {
    follows = true;
    return this;
  }

  /**
   * The position after the last handled change. It also advances past records that the caller may
   * not see.
   */
  public String cursor() {
    return cursor;
  }

  @Override
  public Iterator<Change> iterator() {
    return new Changes();
  }

  /**
   * Ends the loop after its current change or request. A feed holds no connection, so closing it is
   * optional.
   */
  @Override
  public void close() {
    closed.countDown();
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }

  /** Returns false if the feed was closed during the pause. */
  private boolean pause() {
    try {
      return !closed.await(POLL_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED.error("Interrupted while waiting for changes.");
    }
  }

  private final class Changes implements Iterator<Change> {
    private final Queue<JsonNode> rows = new ArrayDeque<>();
    private String afterDelivered = cursor;
    private String afterPage = cursor;
    private boolean more = true;

    @Override
    public boolean hasNext() {
      while (rows.isEmpty()) {
        cursor = afterPage;
        boolean continues = more || (follows && pause());
        if (!continues || isClosed()) {
          return false;
        }
        loadPage();
      }
      cursor = afterDelivered;
      return !isClosed();
    }

    @Override
    public Change next() {
      // A close between hasNext and next must not take back the change that was promised.
      if (!hasNext() && rows.isEmpty()) {
        throw new NoSuchElementException("the feed has ended");
      }
      SettledTransfer settled = SettledTransfer.of(rows.element(), ids);
      afterDelivered = Json.text(rows.remove(), "cursor");
      return new Change(settled, afterDelivered);
    }

    private void loadPage() {
      JsonNode page = api.get("/v1/changes?after=" + ApiClient.encode(cursor));
      if (!page.path("changes").isArray()
          || !page.path("cursor").isTextual()
          || !page.path("more").isBoolean()) {
        throw ClientError.NOT_TALLYSTICK.error(api.base() + " did not return a page of changes.");
      }
      page.get("changes").forEach(rows::add);
      afterDelivered = cursor;
      afterPage = page.get("cursor").asText();
      more = page.get("more").asBoolean();
    }
  }
}
