package io.tallystick.api.endpoint;

/** Responses without an end of their own. */
public interface OpenStreams {
  /** Number of open streams. */
  int subscribers();

  /** Ends all streams. */
  void stop();
}
