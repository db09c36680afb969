package io.tallystick.program.projection;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Compares a state from a snapshot with the state that the ledger's transfers yield. */
public final class SnapshotRoundTrip {
  private SnapshotRoundTrip() {}

  /**
   * Compares all fields, and returns the state that was read from the snapshot.
   *
   * @param folder has no snapshot of this projection yet
   */
  public static <S extends Projection.State> S assertEqualsReplay(
      Ledger ledger, Path folder, Function<Ledger, Projection<S>> projection) {
    Projection<S> replayed = projection.apply(new WithFolder(ledger, folder));
    replayed.catchUp();
    assertThat(replayed.save()).as("the snapshot is written").isTrue();

    S restored = projection.apply(new WithoutHistory(ledger, folder)).catchUp(replayed.cursorNs());

    assertThat(restored).usingRecursiveComparison().isEqualTo(replayed.state());
    return restored;
  }

  private static class WithFolder extends ForwardingLedger {
    private final Path folder;

    WithFolder(Ledger ledger, Path folder) {
      super(ledger);
      this.folder = folder;
    }

    @Override
    public Optional<Path> snapshotFolder() {
      return Optional.of(folder);
    }
  }

  private static final class WithoutHistory extends WithFolder {
    WithoutHistory(Ledger ledger, Path folder) {
      super(ledger, folder);
    }

    @Override
    public void transfersOf(String account, long fromNs, long toNs, Consumer<Settled> each) {
      throw new AssertionError("the snapshot was not used");
    }

    @Override
    public List<Settled> latest(Query query, int rowsMax) {
      throw new AssertionError("the snapshot was not used");
    }
  }
}
