package io.tallystick.commands;

/** A class of its own, so that another JVM runs these transcripts beside those of the engine. */
final class ProgramTranscriptsTest extends TranscriptsTest {
  @Override
  boolean runs(String transcript) {
    return OF_PROGRAMS.contains(transcript);
  }
}
