package io.tallystick.commands;

import org.junit.jupiter.api.Tag;

/** Runs the commands that back up, restore and recover a ledger. */
@Tag("recovery")
final class ArchiveTranscriptTest extends TranscriptRuns {
  static final String TRANSCRIPT = "archive";

  @Override
  protected boolean runs(String transcript) {
    return transcript.equals(TRANSCRIPT);
  }
}
