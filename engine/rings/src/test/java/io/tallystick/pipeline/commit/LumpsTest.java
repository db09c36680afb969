package io.tallystick.pipeline.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.batch.EntryWriter;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LumpsTest implements Lumps.Ring {
  private final Queue<CommittedEntry> settled = new ArrayDeque<>();
  private final StringBuilder seen = new StringBuilder();
  private long nowNanos = Long.MAX_VALUE - 1;
  private boolean isAwaited;
  private boolean isFull;

  @Override
  public boolean tryPublish(CommittedEntry entry) {
    seen.append(isFull ? "" : "p");
    return !isFull;
  }

  @Override
  public void endLump() {
    seen.append('!');
  }

  private static CommittedEntry batch(BodyKind kind, int rows) {
    EntryWriter entry = new EntryWriter(1 << 10);
    entry.addBody(kind.wireNumber(), 0, rows, new byte[rows * Body.RECORD_BYTES], 0);
    entry.finish(1_000_000, 0, 0);
    byte[] bytes = entry.copy();
    return new CommittedEntry(1, 1, EntryKind.PAYLOAD, bytes, 0, bytes.length);
  }

  /**
   * Events: a small batch of transfers, a large one, accounts, a no-op; 25 ms pass, a caller begins
   * or ceases to wait, and the ring becomes full or free. After each, the ring sees {@code p} for
   * each published entry and {@code !} for the end of a lump, or nothing.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the leader applies at once | true  | 16 | sssssssss | p p p p p p p p! p
          a follower waits for eight | false | 16 | sssssssss | - - - - - - - pppppppp! -
          or for half of the slots   | false | 4  | ssss      | - pp! - pp!
          one slot leaves no choice  | false | 1  | ss        | p! p!
          50 ms from the first entry | false | 16 | ..s.s.s   | - - - - - pp! -
          also on the leader         | true  | 16 | s..       | p - !
          a large batch never waits  | false | 16 | sLL       | - pp! p!
          nor do accounts, or no-ops | false | 16 | sAsN      | - pp! - pp!
          a caller that waits        | false | 16 | sswsws    | - - pp! p! - -
          waits for the seal, too    | true  | 16 | sw        | p !
          a full ring loses nothing  | false | 16 | sfLsfA    | - - - - pp! pp!
          """)
  void aLumpEndsAsSoonAsWaitingCouldHarm(
      String name, boolean leads, int slots, String events, String expected) {
    Lumps lumps = new Lumps(slots, this, () -> leads, () -> isAwaited, () -> nowNanos);
    for (char event : events.toCharArray()) {
      switch (event) {
        case 's' -> settled.add(batch(BodyKind.TRANSFERS, 21));
        case 'L' -> settled.add(batch(BodyKind.TRANSFERS, 512));
        case 'A' -> settled.add(batch(BodyKind.ACCOUNTS, 1));
        case 'N' -> settled.add(new CommittedEntry(1, 1, EntryKind.NO_OP, new byte[0], 0, 0));
        case '.' -> nowNanos += TimeUnit.MILLISECONDS.toNanos(25);
        case 'w' -> isAwaited = !isAwaited;
        default -> isFull = !isFull;
      }
      int before = seen.length();
      lumps.advance(settled::poll);
      seen.append(seen.length() == before ? "- " : " ");
    }

    assertThat(seen.toString().strip()).isEqualTo(expected);
  }
}
