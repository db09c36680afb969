package io.tallystick.e2e.transcripts;

import io.tallystick.commands.TranscriptRuns;
import org.junit.jupiter.api.Tag;

/**
 * Runs the programs' tutorials in another JVM than the engine's transcripts. Classes start in the
 * order of their names: in this package it keeps a core busy while the tests of nodes wait for
 * timeouts.
 */
@Tag("ci")
final class ProgramTutorialsTest extends TranscriptRuns {
  @Override
  protected boolean runs(String transcript) {
    return PROGRAM_TUTORIALS.contains(transcript);
  }
}
