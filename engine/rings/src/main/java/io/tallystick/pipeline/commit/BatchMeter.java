package io.tallystick.pipeline.commit;

/** Receives the figures of each batch, on the sealing thread. It must not block. */
@FunctionalInterface
public interface BatchMeter {
  /**
   * @param ownRows its rows if this node proposed it; otherwise 0
   * @param sealNanos from the end of its application until it was in the local files
   */
  void sealed(int ownRows, long sealNanos);
}
