package io.tallystick.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
final class GatlingArchiveTest {
  @TempDir static Path home;
  private static GatlingArchive archive;
  @TempDir Path folder;

  @BeforeAll
  static void unpack() {
    archive = GatlingArchive.unpackInto(home);
  }

  @Test
  void aCopiedExampleRunsFromItsSourceAndSavesFigures() throws Exception {
    assertThat(home.resolve("README.md")).content().contains("examples/HoldAndCapture.java");
    assertThat(home.resolve("src/main/java/io/tallystick/gatling/CardDay.java")).exists();
    Files.copy(home.resolve("examples/HoldAndCapture.java"), folder.resolve("HoldAndCapture.java"));
    try (TestNode node = TestNode.in(folder.resolve("data")).embed()) {
      archive
          .run(
              folder,
              "HoldAndCapture.java -Dseconds=1 --repeat 1 --save base.json --url " + node.url())
          .ok();
      assertThat(node.get("/v1/transfers").body()).contains("post_pending_transfer");
    }
    assertThat(folder.resolve("base.json")).content().contains("hold: p99_ms", "capture: p99_ms");
  }

  @Test
  void everyLibraryInItIsInTheNoticesAndTheBillOfMaterials() throws Exception {
    ShippedLibraries.assertAllDeclared(home);
  }
}
