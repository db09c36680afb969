package io.tallystick.node.crypto;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;

import java.math.BigInteger;
import java.util.HexFormat;

/** A point of edwards25519 (RFC 8032, 5.1), to construct what no library would sign. */
record EdwardsPoint(BigInteger x, BigInteger y) {
  static final BigInteger P = TWO.pow(255).subtract(BigInteger.valueOf(19));

  /** The order of the base point. */
  static final BigInteger L =
      TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));

  private static final BigInteger D =
      BigInteger.valueOf(-121_665).multiply(BigInteger.valueOf(121_666).modInverse(P)).mod(P);

  static final EdwardsPoint NEUTRAL = new EdwardsPoint(ZERO, ONE);

  private static final EdwardsPoint OF_ORDER_8 =
      decode(
          HexFormat.of()
              .parseHex("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05"));

  /** One of the eight points of small order; 0 is the neutral one. */
  static EdwardsPoint small(int index) {
    return index == 0 ? NEUTRAL : small(index - 1).plus(OF_ORDER_8);
  }

  static EdwardsPoint decode(byte[] bytes) {
    BigInteger encoded = number(bytes);
    BigInteger y = encoded.clearBit(255);
    BigInteger square =
        y.pow(2).subtract(ONE).multiply(D.multiply(y.pow(2)).add(ONE).modInverse(P)).mod(P);
    BigInteger x = square.modPow(P.add(BigInteger.valueOf(3)).shiftRight(3), P);
    if (!x.pow(2).mod(P).equals(square)) {
      x = x.multiply(TWO.modPow(P.shiftRight(2), P)).mod(P);
    }
    return new EdwardsPoint(x.testBit(0) == encoded.testBit(255) ? x : P.subtract(x), y);
  }

  EdwardsPoint plus(EdwardsPoint other) {
    BigInteger t = D.multiply(x).multiply(other.x).multiply(y).multiply(other.y).mod(P);
    return new EdwardsPoint(
        x.multiply(other.y).add(other.x.multiply(y)).multiply(ONE.add(t).modInverse(P)).mod(P),
        y.multiply(other.y)
            .add(x.multiply(other.x))
            .multiply(ONE.subtract(t).modInverse(P))
            .mod(P));
  }

  byte[] encode() {
    return bytes(x.testBit(0) ? y.setBit(255) : y);
  }

  /** Reads a little-endian number. */
  static BigInteger number(byte[] bytes) {
    BigInteger number = ZERO;
    for (int i = bytes.length - 1; i >= 0; i--) {
      number = number.shiftLeft(8).add(BigInteger.valueOf(bytes[i] & 0xff));
    }
    return number;
  }

  /** Writes a number as 32 bytes, little-endian. */
  static byte[] bytes(BigInteger number) {
    byte[] bytes = new byte[32];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = number.shiftRight(8 * i).byteValue();
    }
    return bytes;
  }
}
