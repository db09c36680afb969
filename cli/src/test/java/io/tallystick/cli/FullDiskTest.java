package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.options.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A command that fails because the disk is full names the file, and can be repeated. */
@EnabledOnOs(OS.LINUX)
final class FullDiskTest {
  /** Every write to this file fails as on a full disk. */
  private static final String FULL = "/dev/full";

  @TempDir Path folder;

  @Test
  void anImportWhoseRejectsHaveNoRoomEndsAsOneThatCanRunAgain() throws IOException {
    Path accounts = Files.writeString(folder.resolve("a.csv"), "account,currency,code\na,no,1\n");
    try (FakeServer server = FakeServer.start()) {
      String[] command = {
        "import", "--url", server.url(), "--accounts-file", accounts.toString(), "--rejects", FULL
      };
      CliRun run = CliRun.of(command);
      assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.UNREACHABLE);
      assertThat(run.err()).contains(FULL + " cannot be written", "settles nothing twice");
    }
  }
}
