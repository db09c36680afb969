package io.tallystick.toolkit.bulk;

import io.tallystick.base.CommonError;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.ErrorKind;
import io.tallystick.client.RowResult;
import io.tallystick.toolkit.error.ToolkitError;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Sends lists in order, one at a time, while the caller prepares the next. */
final class OrderedSender<T> implements AutoCloseable {
  private final RowKind<T> kind;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(new DaemonThreads("import-sender"));
  private PendingRows<T> inFlight;
  private Future<List<RowResult>> answer;

  OrderedSender(RowKind<T> kind) {
    this.kind = kind;
  }

  /** Sends a list. Await the previous one first. */
  void send(PendingRows<T> list) {
    inFlight = list;
    answer = thread.submit(() -> kind.send(list.rows()));
  }

  /** The list in flight, or null. */
  PendingRows<T> inFlight() {
    return inFlight;
  }

  /** Waits for the list in flight; returns a result for each of its rows. */
  List<RowResult> await() {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw failure(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED
          .as(ErrorKind.OUTCOME_UNKNOWN)
          .error("The import was interrupted.", e);
    } finally {
      inFlight = null;
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }

  private static RuntimeException failure(Throwable cause) {
    if (cause instanceof RuntimeException e) {
      return e;
    }
    return ToolkitError.IMPORT_FAILED.error("The import failed: " + cause, cause);
  }
}
