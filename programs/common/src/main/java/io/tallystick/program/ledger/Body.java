package io.tallystick.program.ledger;

import io.tallystick.base.Checks;
import io.tallystick.client.LedgerClient;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;

/** Collects chains up to the limits of one request body. A chain is never split. */
public final class Body {
  /** Maximum bytes of all notes in a body. It leaves room for the key of a signed request. */
  public static final int NOTES_BYTES_MAX = LedgerClient.TEXT_BYTES_MAX;

  /** Bytes that the ledger adds per note. */
  private static final int NOTE_EXTRA_BYTES = 7;

  private final List<Posting> rows = new ArrayList<>();
  private int noteBytes;

  /** Splits chains into as few bodies as possible, in order. */
  public static List<Body> of(Iterable<List<Posting>> chains) {
    List<Body> bodies = new ArrayList<>();
    for (List<Posting> chain : chains) {
      if (bodies.isEmpty() || !bodies.get(bodies.size() - 1).add(chain)) {
        Body next = new Body();
        Checks.that(next.add(chain), "a body holds each chain");
        bodies.add(next);
      }
    }
    return bodies;
  }

  /** Adds a chain if it still fits; false leaves the body as it was. */
  public boolean add(List<Posting> chain) {
    int bytes = 0;
    for (Posting row : chain) {
      bytes += row.note().isEmpty() ? 0 : Id.nameBytes(row.note()) + NOTE_EXTRA_BYTES;
    }
    if (rows.size() + chain.size() > Ledger.ROWS_MAX || noteBytes + bytes > NOTES_BYTES_MAX) {
      return false;
    }
    rows.addAll(chain);
    noteBytes += bytes;
    return true;
  }

  /** The collected rows. */
  public List<Posting> rows() {
    return rows;
  }
}
