package io.tallystick.node;

/** A process that keeps a data folder current from an archive. */
public interface RunningMirror extends AutoCloseable {
  /** The folder or S3 address that it follows. */
  String archive();

  /**
   * Waits for as long as it runs.
   *
   * @throws io.tallystick.base.TallystickException why it has stopped, unless it was closed
   */
  void await() throws InterruptedException;

  @Override
  void close();
}
