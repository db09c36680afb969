package io.tallystick.recovery;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.SealState;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.RecordReplay;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.batch.verify.VerifyListener;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.batch.verify.VerifyResult;
import io.tallystick.recovery.error.RecoveryError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** One history that the sources hold, and which source supplies each part of it. */
final class Line {
  /** A source supplies the batches from {@code first} up to the next stretch. */
  record Stretch(Source source, long first) {}

  /**
   * The line at some height.
   *
   * @param allowed the last state within {@code --until}
   */
  record Position(SealState end, SealState allowed) {
    long height() {
      return end.head().height();
    }
  }

  /** Higher than that of the line from which it forked. */
  private final int number;

  private final Optional<Line> parent;
  private final long forkHeight;
  private final List<Stretch> stretches = new ArrayList<>();
  private Position position;
  private Source witness;

  private Line(int number, Optional<Line> parent, Position position, Source witness) {
    this.number = number;
    this.parent = parent;
    this.forkHeight = position.height();
    this.position = position;
    this.witness = witness;
  }

  static Line genesis(int number, UUID group, Source witness) {
    SealState start = SealState.genesis(group, 1);
    return new Line(number, Optional.empty(), new Position(start, start), witness);
  }

  /** The first line of a survey, if one source has all batches up to a verified state. */
  static Line upTo(SealState end, Source source) {
    Line line = new Line(0, Optional.empty(), new Position(end, end), source);
    line.stretches.add(new Stretch(source, 1));
    return line;
  }

  /** A line that shares this one's batches up to a position. */
  Line fork(int forkNumber, Position at, Source forkWitness) {
    Line fork = new Line(forkNumber, Optional.of(this), at, forkWitness);
    stretches.stream().filter(part -> part.first() <= at.height()).forEach(fork.stretches::add);
    return fork;
  }

  void extend(SealState end, boolean isAllowed, Source source) {
    if (stretches.isEmpty() || !stretches.get(stretches.size() - 1).source().equals(source)) {
      stretches.add(new Stretch(source, end.head().height()));
    }
    position = new Position(end, isAllowed ? end : position.allowed());
    witness = source;
  }

  Position position() {
    return position;
  }

  BatchHead head() {
    return position.end().head();
  }

  /** The source that has its last batch, or that names its epoch. */
  Source witness() {
    return witness;
  }

  List<Stretch> stretches() {
    return List.copyOf(stretches);
  }

  /** The last height at which both lines have the same batch. */
  long sharedWith(Line other) {
    if (number == other.number) {
      return position.height();
    }
    return number < other.number
        ? other.sharedWith(this)
        : parent.map(line -> Math.min(forkHeight, line.sharedWith(other))).orElse(0L);
  }

  /**
   * Verifies and replays the batches after a state of this line once more.
   *
   * @throws TallystickException DAMAGED, {@code history_damaged}
   */
  SealState replay(SealState from, long lastHeight, RecordReplay replay, VerifyListener listener) {
    VerifyPlan plan = VerifyPlan.from(from).replay(replay).listener(listener);
    Batches batches = new Batches(from.head().height(), lastHeight);
    VerifyResult result = new BatchVerifier(plan.reaches(lastHeight), batches).verify();
    if (result.failure().isPresent()) {
      throw RecoveryError.HISTORY_DAMAGED.error(
          "The history cannot be replayed at "
              + result.failure().get()
              + ". Run the command again, or go back with --until "
              + result.state().head().height());
    }
    return result.state();
  }

  private final class Batches implements SealedBatchSource {
    private final long lastHeight;
    private long height;
    private int stretch = -1;
    private Optional<SealedBatchSource> reading = Optional.empty();

    Batches(long afterHeight, long lastHeight) {
      this.height = afterHeight;
      this.lastHeight = lastHeight;
    }

    @Override
    public Optional<SourcedBatch> next() {
      if (height >= lastHeight) {
        return Optional.empty();
      }
      height++;
      int before = stretch;
      while (stretch + 1 < stretches.size() && stretches.get(stretch + 1).first() <= height) {
        stretch++;
      }
      if (stretch != before) {
        reading = Optional.of(stretches.get(stretch).source().from(height));
      }
      return reading.orElseThrow().next();
    }

    @Override
    public String place() {
      return reading.map(SealedBatchSource::place).orElse(witness.place());
    }

    @Override
    public long placeOffset() {
      return reading.map(SealedBatchSource::placeOffset).orElse(0L);
    }
  }
}
