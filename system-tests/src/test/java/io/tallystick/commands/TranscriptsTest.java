package io.tallystick.commands;

import java.util.Set;
import org.junit.jupiter.api.Tag;

/** Runs every transcript that no other class runs. */
@Tag("ci")
final class TranscriptsTest extends TranscriptRuns {
  private static final Set<String> WITH_OWN_CLASS =
      Set.of(
          ArchiveTranscriptTest.TRANSCRIPT,
          ClusterTranscriptTest.TRANSCRIPT,
          SecureClusterSession.TRANSCRIPT,
          SchemeGuideTest.TRANSCRIPT);

  @Override
  protected boolean runs(String transcript) {
    return !PROGRAM_TUTORIALS.contains(transcript)
        && !PROGRAM_GUIDES.contains(transcript)
        && !WITH_OWN_CLASS.contains(transcript);
  }
}
