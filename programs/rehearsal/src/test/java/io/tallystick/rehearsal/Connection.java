package io.tallystick.rehearsal;

import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The ledger as one process sees it. The process can be killed just before or after a write. */
public final class Connection extends ForwardingLedger {
  private int writesLeft = Integer.MAX_VALUE;
  private boolean isLastWriteMade;
  private boolean isDead;

  /** An error, so that no retry or handler of the program sees it. */
  public static final class Killed extends Error {
    private static final long serialVersionUID = 1L;

    Killed() {
      super("killed", null, false, false);
    }
  }

  public Connection(Ledger ledger) {
    super(ledger);
  }

  /** Kills the process at one of its next writes. */
  public void doom(Random random) {
    writesLeft = random.nextInt(1 + random.nextInt(8));
    isLastWriteMade = random.nextBoolean();
  }

  public void spare() {
    writesLeft = Integer.MAX_VALUE;
  }

  public boolean isDead() {
    return isDead;
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    // Nearly every round begins with a renewal, which would draw the kills away from the bookings.
    if (!isDead && rows.size() == 1 && Codes.isOfLease(rows.get(0).code())) {
      return super.submit(rows);
    }
    return write(() -> super.submit(rows));
  }

  private <T> T write(Supplier<T> request) {
    if (!isDead && writesLeft-- > 0) {
      return request.get();
    }
    boolean isMade = !isDead && isLastWriteMade;
    isDead = true;
    if (isMade) {
      T unused = request.get();
    }
    throw new Killed();
  }
}
