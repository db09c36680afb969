package io.tallystick.node.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarmUpRulesTest {
  @ParameterizedTest
  @CsvSource({"2048, 4, true", "512, 4, true", "400, 4, false", "2048, 1, false", "2048, 0, false"})
  void itRequiresMemoryAndTheOptimizingCompiler(long heapMib, int tier, boolean useful) {
    assertThat(WarmUp.isUseful(heapMib << 20, tier)).isEqualTo(useful);
  }

  @Test
  void onlyAbandonedFoldersOfWarmUpsAreRemoved(@TempDir Path parent) throws IOException {
    Path running = Files.createDirectory(parent.resolve("tallystick-warm-up-1"));
    Path abandoned = Files.createDirectory(parent.resolve("tallystick-warm-up-2"));
    Path foreign = Files.createDirectory(parent.resolve("tallystick-data"));
    Files.createFile(abandoned.resolve("group"));
    Files.setLastModifiedTime(abandoned, FileTime.fromMillis(0));
    Files.setLastModifiedTime(foreign, FileTime.fromMillis(0));
    WarmUp.folderIn(parent).close();
    assertThat(parent.toFile().listFiles())
        .containsExactlyInAnyOrder(running.toFile(), foreign.toFile());
  }
}
