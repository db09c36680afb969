package io.tallystick.program.console;

import com.fasterxml.jackson.annotation.JsonValue;
import io.tallystick.program.ledger.WaitingRow;

/**
 * The present effect of a waiting request. Only the program's page can show this, so a doubt
 * belongs in the request's {@link io.tallystick.program.event.Evidence}.
 *
 * @param row identifies the request
 * @param text whole sentences
 */
public record RequestRemark(WaitingRow row, Kind kind, String text) {
  /** Name of the page that has a program's remarks. */
  public static final String PAGE = "requests";

  /** How a page treats the request. */
  public enum Kind {
    /** States what follows its approval. */
    EFFECT,
    /** It can no longer be carried out, and is only offered for a decline. */
    STALE
  }

  private record Shown(int code, String credit, String note, Kind kind, String text) {}

  @JsonValue
  Record content() {
    return new Shown(row.code(), row.credit(), row.note(), kind, text);
  }
}
