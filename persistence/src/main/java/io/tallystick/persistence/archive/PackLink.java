package io.tallystick.persistence.archive;

import java.util.HexFormat;

/**
 * A pack that has been read, with the hash that its successor must contain.
 *
 * @param number 0 before the first pack
 * @param hash in hex
 */
public record PackLink(long number, String hash) {
  public static final PackLink START = of(0, new byte[PackHead.HASH_BYTES]);

  static PackLink of(long number, byte[] hash) {
    return new PackLink(number, HexFormat.of().formatHex(hash));
  }

  boolean isFollowedBy(PackHead next) {
    return equals(of(next.number() - 1, next.previousHash()));
  }
}
