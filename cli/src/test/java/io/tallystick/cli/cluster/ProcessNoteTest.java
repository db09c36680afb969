package io.tallystick.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class ProcessNoteTest {
  /** A process is a zombie only for microseconds, so few rounds see it being reaped. */
  private static final int ROUNDS = 200;

  /** A restart waits for the end, and then refuses to start a node that it finds running. */
  @Test
  void aProcessThatHasEndedIsNeverFoundRunningAgain() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      Process process = new ProcessBuilder("cat").start();
      ProcessNote note = ProcessNote.of(process.toHandle());
      assertThat(note.running()).isPresent();
      process.destroyForcibly();
      while (note.running().isPresent()) {
        Thread.onSpinWait();
      }
      do {
        assertThat(note.running()).as("round %d", round).isEmpty();
      } while (process.isAlive());
    }
  }
}
