package io.tallystick.transparency.witness;

import io.tallystick.protocol.hash.Sha256;
import java.nio.charset.StandardCharsets;

/** The paths below a witness's URL (c2sp.org/tlog-witness). */
public final class WitnessPaths {
  /** Logs POST their checkpoints here. */
  public static final String ADD = "/add-checkpoint";

  private WitnessPaths() {}

  /** The newest cosigned checkpoint of a log, below the origin's SHA-256 in lowercase hex. */
  public static String checkpoint(String origin) {
    byte[] name = origin.getBytes(StandardCharsets.UTF_8);
    return "/" + Sha256.of(name, 0, name.length) + "/checkpoint";
  }
}
