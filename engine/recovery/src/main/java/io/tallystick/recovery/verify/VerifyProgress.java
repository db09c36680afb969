package io.tallystick.recovery.verify;

/** Receives the progress of a verification. Called often; must return immediately. */
@FunctionalInterface
public interface VerifyProgress {
  /**
   * @param stage what is being verified, such as {@code "local store"} or {@code "Cassandra"}
   * @param height the last verified batch
   * @param lastHeight the last batch, or 0 if unknown
   * @param records number of records verified in this stage
   */
  void at(String stage, long height, long lastHeight, long records);
}
