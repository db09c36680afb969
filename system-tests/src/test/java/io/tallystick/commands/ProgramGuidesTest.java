package io.tallystick.commands;

import org.junit.jupiter.api.Tag;

/** Runs the commands of the guides to cards, FX, banks and the queue. */
@Tag("programs")
final class ProgramGuidesTest extends TranscriptRuns {
  @Override
  protected boolean runs(String transcript) {
    return PROGRAM_GUIDES.contains(transcript);
  }
}
