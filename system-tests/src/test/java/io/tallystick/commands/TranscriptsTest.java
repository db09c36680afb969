package io.tallystick.commands;

import java.util.Set;
import org.junit.jupiter.api.Tag;

/** Runs every transcript that no other class runs. */
@Tag("ci")
final class TranscriptsTest extends TranscriptRuns {
  private static final Set<String> OF_CLUSTERS =
      Set.of(
          ClusterTranscriptTest.TRANSCRIPT,
          SecureClusterSession.TRANSCRIPT,
          SchemeGuideTest.TRANSCRIPT);

  @Override
  protected boolean runs(String transcript) {
    return !OF_PROGRAMS.contains(transcript) && !OF_CLUSTERS.contains(transcript);
  }
}
