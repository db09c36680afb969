package io.tallystick.cards.authorisation.kept;

import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The first holds that this acceptor has placed last, so that an increment or a reversal of one
 * requires no read. A hold may have ended since: use it only for a chain that voids it, which the
 * ledger then refuses. Thread-safe.
 *
 * <p>The holds are copied into slots that are used again. As objects they would fill the old
 * generation, whose collection stops all links.
 */
final class RecentHolds {
  /** 22 MB. At 2,000 requests a second, that covers the reversals of terminals that gave up. */
  private static final int SLOTS = 1 << 16;

  private static final int NOTE_BYTES_MAX = 240;
  private static final int SLOT_BYTES = NOTE_BYTES_MAX + 48;

  private final ByteBuffer[] slots = new ByteBuffer[SLOTS];

  /** The slot of a network id, by its remainder. Of two ids that collide, the later one stays. */
  private final int[] index = new int[4 * SLOTS];

  private int next;

  /** A settled hold, and its time in nanoseconds since 1970. */
  record Hold(Posting row, long timestampNs) {}

  /** Adds the first hold of a request, which has held its whole amount. */
  synchronized void add(Posting hold, long timestampNs) {
    byte[] note = MessageAnswered.bytes(hold);
    if (note.length > NOTE_BYTES_MAX) {
      return;
    }
    if (slots[next] == null) {
      slots[next] = ByteBuffer.allocate(SLOT_BYTES);
    }
    ByteBuffer slot = slots[next].clear();
    slot.putLong(hold.data().data64()).putLong(hold.id().high()).putLong(hold.id().low());
    slot.putLong(hold.movement().amount()).putInt(hold.phase().timeoutSeconds());
    slot.putInt(hold.data().data32()).putLong(timestampNs).put(note).flip();
    index[(int) (hold.data().data64() % index.length)] = next;
    next = (next + 1) % SLOTS;
  }

  /**
   * Returns a hold once, so that a message which is judged again reads the ledger.
   *
   * @param card is not checked: the hold's note names its own
   */
  synchronized Optional<Hold> take(long networkId, CardAccounts card) {
    ByteBuffer slot = slots[index[(int) (networkId % index.length)]];
    if (slot == null || !slot.hasRemaining() || slot.getLong(0) != networkId) {
      return Optional.empty();
    }
    Id id = new Id(slot.position(Long.BYTES).getLong(), slot.getLong());
    Posting row =
        Posting.of(id, Code.HOLD, card.debit(slot.getLong()))
            .with(Phase.holding(slot.getInt()))
            .with(new UserData(id, networkId, slot.getInt()));
    long timestampNs = slot.getLong();
    return Optional.of(
        new Hold(row.with(StandardCharsets.UTF_8.decode(slot).toString()), timestampNs));
  }
}
