package io.tallystick.queue;

/** Methods of selecting payments. */
public enum Mode {
  /** One by one, first in, first out. */
  FIFO,
  /** Offsetting between pairs of banks. */
  BILATERAL,
  /** Offsetting among all banks, with the order kept. */
  MULTILATERAL,
  /** The optimal selection of a small queue. */
  EXACT,
  /** A near-optimal selection of a large queue. */
  LARGE
}
