package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.error.ClientError;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Stream of sealed batches without gaps. After a lost connection it resumes behind the last batch.
 * Not thread-safe, except {@link #close}.
 */
public final class BatchEvents implements AutoCloseable {
  private static final String STREAM = "/v1/batches/stream";
  private static final String DATA = "data:";
  private static final String EVENT = "event:";
  private static final String BATCH = "batch";
  private static final String HEARTBEAT = ": heartbeat";

  private final ApiClient api;
  private final Retries retries;
  private String after;
  private BufferedReader lines;
  private volatile InputStream connection;
  private volatile boolean closed;

  BatchEvents(ApiClient api, Retries retries, String after) {
    this.api = api;
    this.retries = retries;
    this.after = after;
  }

  /**
   * Waits for the next batch.
   *
   * @throws TallystickException CONFLICT: {@code history_differs} or {@code height_not_settled} if
   *     the ledger was restored from an older copy; UNAVAILABLE if it is unreachable for longer
   *     than the options allow; INVALID: {@code stream_closed} after {@link #close}
   */
  public BatchHeader next() {
    Optional<BatchHeader> batch = Optional.empty();
    while (batch.isEmpty()) {
      batch = retries.run(this::read);
    }
    return batch.get();
  }

  /** Position after the last batch, from which a restarted program can resume. */
  public String lastEventId() {
    return after;
  }

  /** Empty after a heartbeat, so that a quiet ledger does not use up the time for retries. */
  private Optional<BatchHeader> read() {
    String event = BATCH;
    try {
      checkOpen();
      if (lines == null) {
        open();
      }
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(EVENT)) {
          event = line.substring(EVENT.length()).strip();
        } else if (line.startsWith(DATA)) {
          return Optional.of(take(event, line.substring(DATA.length())));
        } else if (line.equals(HEARTBEAT)) {
          return Optional.empty();
        }
      }
    } catch (IOException broken) {
      checkOpen();
      throw ended(ClientError.CONNECTION_BROKEN.code(), broken);
    }
    throw ended(ClientError.CONNECTION_BROKEN.code(), null);
  }

  private BatchHeader take(String event, String data) {
    JsonNode json = Json.parse(data.getBytes(StandardCharsets.UTF_8), api.base());
    if (!event.equals(BATCH)) {
      // The reader was too slow, or the server stops: the next connection resumes after this batch.
      throw ended(Json.text(json, "code", event), null);
    }
    BatchHeader batch = BatchHeader.of(json);
    after = batch.eventId();
    return batch;
  }

  private void open() throws IOException {
    connection = api.openEvents(STREAM, after);
    lines = new BufferedReader(new InputStreamReader(connection, StandardCharsets.UTF_8));
    if (closed) {
      connection.close();
    }
  }

  private TallystickException ended(String code, IOException cause) {
    lines = null;
    close(connection);
    connection = null;
    return TallystickException.of(
        ErrorKind.UNAVAILABLE, code, "The stream of batches from " + api.base() + " ended.", cause);
  }

  private void checkOpen() {
    if (closed) {
      throw ClientError.STREAM_CLOSED.error("This stream of batches was closed.");
    }
  }

  /** Closes the connection; a waiting {@link #next} fails with {@code stream_closed}. */
  @Override
  public void close() {
    closed = true;
    close(connection);
  }

  /** Closes the connection, not its reader: a waiting thread holds the reader's lock. */
  private static void close(InputStream open) {
    if (open == null) {
      return;
    }
    try {
      open.close();
    } catch (IOException broken) {
      // A broken connection needs no close.
    }
  }
}
