package io.tallystick.program.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.program.cli.ProgramJson;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DownloadsTest {
  private static final PageClock CLOCK = new PageClock(Instant.EPOCH, ZoneOffset.UTC);

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "out, EMPTY, No file was found.",
    "out, NEW, No file was found.",
    "out, FILE, The files cannot be read .*/out/FILE: a file has this name.*may read the folder.",
    "unmounted, A, The files cannot be read .*/unmounted/A: no such file.*disk is mounted.*"
  })
  void onlyAFolderThatCanBeReadIsCalledEmpty(String root, String member, String text)
      throws IOException {
    Files.createDirectories(folder.resolve("out/EMPTY"));
    Files.createFile(folder.resolve("out/FILE"));
    Table<?> table = new Downloads(folder.resolve(root)).table(member, CLOCK);
    assertThat(ProgramJson.tree(table.content(Address.parse("members"))).path("empty").asText())
        .matches(text);
  }

  @Test
  void aDownloadThatFailsNamesItsCause() throws IOException {
    Files.createFile(folder.resolve("A"));
    assertThatThrownBy(() -> new Downloads(folder).open("A", "A-EUR-1.csv"))
        .hasMessageContaining("cannot be read")
        .hasMessageContaining("A/A-EUR-1.csv");
  }

  /** Tests may run as root, whom no permission stops. */
  @Test
  void aMissingPermissionIsNamed() {
    assertThat(Downloads.unreadable(new AccessDeniedException("out/A")))
        .contains("(out/A: permission denied)");
  }
}
