package io.tallystick.cards.scheme.file;

import io.tallystick.base.Checks;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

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
  private final Set<Part> seen = EnumSet.noneOf(Part.class);

  /** Reads a stream from its beginning. */
  public SecondPass(InputStream in, RecordRules rules, Part part) throws IOException {
    this.lines = new LineSource(in);
    this.rules = rules;
    this.part = part;
    Checks.that(lines.next(line) && line.isType('H'), "a second pass follows a first");
  }

  /** The next records of this part; empty after the last. */
  public List<Judged> next(int recordsMax) throws IOException {
    List<Judged> records = new ArrayList<>();
    while (records.size() < recordsMax
        && lines.next(line)
        && (line.isType('P') || line.isType('D'))) {
      seen.add(Part.of(line));
      if (Part.of(line) == part) {
        records.add(rules.judge(line));
      }
    }
    return records;
  }

  /** The parts of all lines that were read, including those that were skipped. */
  public Set<Part> parts() {
    return seen;
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
