package io.tallystick.load.compare;

import io.tallystick.load.error.LoadError;

/** Checks that a database contains what it acknowledged. */
final class PeerCheck {

  private PeerCheck() {}

  /** Fails with {@code check_failed} unless both values are equal. */
  static void same(Peer peer, String what, String found, String expected) {
    if (!found.equals(expected)) {
      throw LoadError.CHECK_FAILED.error(
          peer.title() + ": " + what + " is " + found + ", but should be " + expected);
    }
  }
}
