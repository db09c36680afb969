package io.tallystick.api.http;

/** The header that marks requests forwarded by a gateway. Other gateways refuse them. */
public final class Hop {
  public static final String HEADER = "Tallystick-Hop";

  /** Value for a request to be treated like a direct one. */
  public static final String PASSED = "1";

  /**
   * Value for a request whose signature the receiver must verify; a node that does not verify
   * signatures refuses it.
   */
  public static final String SIGNED = "signed";

  private Hop() {}
}
