package io.tallystick.e2e.transcripts;

import io.tallystick.commands.TranscriptRuns;
import org.junit.jupiter.api.Tag;

/**
 * Runs the programs' transcripts in another JVM than those of the engine. Classes start in the
 * order of their names: in this package it keeps a core busy while the tests of nodes wait for
 * timeouts.
 */
@Tag("ci")
final class ProgramTranscriptsTest extends TranscriptRuns {
  @Override
  protected boolean runs(String transcript) {
    return OF_PROGRAMS.contains(transcript);
  }
}
