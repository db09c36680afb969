package io.tallystick.storage.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.storage.journal.DataFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Remains of an interrupted rebuild are distinguished from a store with data. */
class InterruptedRebuildTest {
  @TempDir Path data;
  private NodeFolder folder;

  @BeforeEach
  void interrupt() throws IOException {
    folder = new NodeFolder(data);
    Files.createDirectories(folder.segments());
    Files.createFile(folder.rebuildMark());
  }

  @Test
  void theNextRebuildAcceptsIt() {
    assertThatCode(() -> DataFolders.requireNoData(folder)).doesNotThrowAnyException();
  }

  @Test
  void noneBeginsBesideWhatWasMadeOfAnotherStore() throws IOException {
    Files.delete(folder.segments());
    Files.delete(folder.rebuildMark());
    for (Path left : List.of(folder.index(), folder.checkpoints())) {
      Files.createDirectory(left);
      assertThatThrownBy(() -> DataFolders.requireNoData(folder))
          .isInstanceOfSatisfying(
              TallystickException.class,
              e -> assertThat(e.code()).isEqualTo("data_folder_not_empty"));
      Files.delete(left);
    }
  }

  @Test
  void noNodeStartsOnIt() {
    assertThatThrownBy(() -> DataFolders.known(folder, "main"))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("rebuild_interrupted"));
  }

  @Test
  void aStoreThatWasCompletedIsNeverTakenForIt() {
    GroupIdentity.create("main", UUID.randomUUID()).write(FileAccess.standard(), folder.identity());
    assertThat(DataFolders.known(folder, "main")).isPresent();
    assertThatThrownBy(() -> DataFolders.requireNoData(folder))
        .hasMessageContaining("contains a local store");
  }
}
