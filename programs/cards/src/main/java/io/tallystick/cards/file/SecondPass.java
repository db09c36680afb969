package io.tallystick.cards.file;

import io.tallystick.base.Checks;
import java.io.IOException;
import java.io.InputStream;

/**
 * Validates the records of a file that has passed the first pass. Reversals and disputes have
 * separate passes, since their originals may be later in the file.
 */
public final class SecondPass implements AutoCloseable {
  /** The records that a pass returns. */
  public enum Part {
    PRESENTMENTS,
    REVERSALS,
    DISPUTES;

    private static Part of(Line line) {
      if (line.isType('D')) {
        return DISPUTES;
      }
      boolean reversal = line.fields() > REVERSAL_PLACE && line.length(REVERSAL_PLACE) > 0;
      return reversal ? REVERSALS : PRESENTMENTS;
    }
  }

  private static final int REVERSAL_PLACE = Field.REVERSAL.place();

  private final LineSource lines;
  private final RecordRules rules;
  private final Part part;
  private final Line line = new Line();

  /** Reads a stream from its beginning. */
  public SecondPass(InputStream in, RecordRules rules, Part part) throws IOException {
    this.lines = new LineSource(in);
    this.rules = rules;
    this.part = part;
    Checks.that(lines.next(line) && line.isType('H'), "a second pass follows a first");
  }

  /** The next record of this part, or null after the last. */
  public Judged next() throws IOException {
    while (lines.next(line) && !line.isType('T')) {
      if (Part.of(line) == part) {
        return rules.judge(line);
      }
    }
    return null;
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
