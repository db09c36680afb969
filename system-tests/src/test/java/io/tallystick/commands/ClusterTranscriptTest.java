package io.tallystick.commands;

import org.junit.jupiter.api.Tag;

/** Runs the commands of a cluster on one machine. */
@Tag("ci")
@Tag("elections")
final class ClusterTranscriptTest extends TranscriptRuns {
  static final String TRANSCRIPT = "cluster";

  @Override
  protected boolean runs(String transcript) {
    return transcript.equals(TRANSCRIPT);
  }
}
