package io.tallystick.account;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.protocol.TransferResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;

/** Writes the JSON documents in the responses of account actors. */
public final class Documents {
  private static final JsonFactory FACTORY = new JsonFactory();
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  private Documents() {}

  @FunctionalInterface
  public interface Fields {
    void write(JsonGenerator json) throws IOException;
  }

  /** A JSON object with these fields, in UTF-8. */
  public static byte[] of(Fields fields) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (JsonGenerator json = FACTORY.createGenerator(out)) {
      json.writeStartObject();
      fields.write(json);
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException("writing JSON to memory", e);
    }
    return out.toByteArray();
  }

  /** The state of a completed request with this result: settled or refused. */
  public static String stateOf(TransferResult result) {
    return hasSettled(result) ? "settled" : "refused";
  }

  /** Whether a result means that the money has moved, now or earlier. */
  public static boolean hasSettled(TransferResult result) {
    return result == TransferResult.CREATED || result == TransferResult.EXISTS;
  }

  /** Formats a time in ns since 1970 as ISO 8601. */
  public static String time(long nanos) {
    return Instant.ofEpochSecond(nanos / NANOS_PER_SECOND, nanos % NANOS_PER_SECOND).toString();
  }
}
