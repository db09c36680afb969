package io.tallystick.account;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * What a guarded account knows about the request for approvals of a transfer or chain. A record in
 * the ledger takes precedence over it.
 *
 * @param result for {@code REFUSED} and {@code CONFLICT}, such as {@code policy_refused}; otherwise
 *     empty
 * @param expiresAt for {@code WAITING}, ns since 1970; otherwise 0
 */
public record RequestState(Kind kind, String result, long expiresAt) {
  public static final RequestState NONE = of(Kind.NONE);

  /** Ascending by precedence among the accounts of a chain, which waits while any of them does. */
  public enum Kind {
    NONE,
    EXPIRED,
    REFUSED,
    /** A different transfer with this id is waiting. */
    CONFLICT,
    WAITING,
    DECLINED
  }

  public static RequestState of(Kind kind) {
    return new RequestState(kind, "", 0);
  }

  /** The state of a chain that has this state at one account and {@code other} at another. */
  public RequestState and(RequestState other) {
    if (kind == other.kind) {
      return expiresAt <= other.expiresAt ? this : other;
    }
    return kind.compareTo(other.kind) > 0 ? this : other;
  }

  /** The actor's response, which may travel between nodes. */
  public byte[] document() {
    return Documents.of(
        json -> {
          json.writeStringField("kind", kind.name());
          json.writeStringField("result", result);
          json.writeNumberField("expires_at", expiresAt);
        });
  }

  /** Decodes a {@link #document}. */
  public static RequestState read(byte[] document) {
    try (JsonParser json = new JsonFactory().createParser(document)) {
      json.nextToken();
      return new RequestState(Kind.valueOf(next(json)), next(json), Long.parseLong(next(json)));
    } catch (IOException e) {
      throw new UncheckedIOException("reading an account's document from memory", e);
    }
  }

  private static String next(JsonParser json) throws IOException {
    json.nextValue();
    return json.getText();
  }
}
