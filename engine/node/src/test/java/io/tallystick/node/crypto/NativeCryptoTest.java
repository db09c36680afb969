package io.tallystick.node.crypto;

import static io.tallystick.node.crypto.EdwardsPoint.L;
import static io.tallystick.node.crypto.EdwardsPoint.P;
import static io.tallystick.node.crypto.EdwardsPoint.bytes;
import static io.tallystick.node.crypto.EdwardsPoint.number;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.Ed25519Verifier;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.signature.ContentDigest;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.Security;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node with the native library gives the same verdicts as one without it. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class NativeCryptoTest {
  private static final int SEEDS = 40;

  private final Ed25519Verifier portable = new Ed25519Verifier();
  private final Ed25519Verifier fast =
      new Ed25519Verifier(Optional.of(NativeCrypto.get().provider().orElseThrow()));

  /** Where a forgery has an S, it satisfies the equation: only the rule under test refuses it. */
  enum Mutation {
    NONE(true, Draw::honest),
    R_NEUTRAL(true, d -> d.signed(d.key(), d.a, EdwardsPoint.NEUTRAL.encode(), ZERO)),
    // The native library alone refuses these two.
    R_OF_SMALL_ORDER(true, d -> d.signed(d.key(), d.a, d.small().encode(), ZERO)),
    R_OF_MIXED_ORDER(true, d -> d.signed(d.key(), d.a, d.mixed(d.commitment()), d.r)),
    // The native library alone accepts some of these two kinds.
    KEY_OF_SMALL_ORDER(false, d -> d.signed(d.anySmall().encode(), ZERO, d.commitment(), d.r)),
    KEY_OF_MIXED_ORDER(false, d -> d.signed(d.mixed(d.key()), d.a, d.commitment(), d.r)),
    KEY_NOT_CANONICAL(false, d -> d.signed(d.notCanonical(), ZERO, d.commitment(), d.r)),
    R_NOT_CANONICAL(false, d -> d.signed(d.key(), d.a, d.notCanonical(), ZERO)),
    S_PLUS_MULTIPLE_OF_L(false, d -> d.honest().plusToS(L.multiply(d.between(1, 15)))),
    BIT_OF_KEY(false, d -> d.flip(Signed::key)),
    BIT_OF_MESSAGE(false, d -> d.flip(Signed::message)),
    BIT_OF_SIGNATURE(false, d -> d.flip(Signed::signature)),
    SIGNATURE_TOO_SHORT(false, d -> d.honest().withLength(d.random.nextInt(64))),
    SIGNATURE_TOO_LONG(false, d -> d.honest().withLength(65 + d.random.nextInt(64)));

    private final boolean valid;
    private final Function<Draw, Signed> make;

    Mutation(boolean valid, Function<Draw, Signed> make) {
      this.valid = valid;
      this.make = make;
    }
  }

  @ParameterizedTest
  @EnumSource
  void bothLibrariesGiveTheSameVerdict(Mutation mutation) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Signed signed = mutation.make.apply(new Draw(seed));
      assertThat(signed.isValid(portable)).as("portable, seed %d", seed).isEqualTo(mutation.valid);
      assertThat(signed.isValid(fast)).as("native, seed %d", seed).isEqualTo(mutation.valid);
    }
  }

  @Test
  void bothLibrariesMakeTheSameSignature() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Draw draw = new Draw(seed);
      SigningKey key = SigningKey.of(draw.secret);
      assertThat(NativeCrypto.get().signer(key).key().sign(draw.message))
          .isEqualTo(key.sign(draw.message));
    }
  }

  /** The native library accepts at most 1 MiB. */
  @Test
  void theLengthOfAMessageDoesNotMatter() {
    SigningKey key = SigningKey.generate();
    for (int length : new int[] {0, 2 << 20}) {
      byte[] message = new byte[length];
      assertThat(new Signed(key.publicKey(), message, key.sign(message)).isValid(fast)).isTrue();
    }
  }

  @Test
  void theProviderIsNotInstalled() {
    assertThat(Security.getProviders()).doesNotContain(NativeCrypto.get().provider().orElseThrow());
  }

  private record Signed(byte[] key, byte[] message, byte[] signature) {
    boolean isValid(Ed25519Verifier verifier) {
      Id id = KeyIds.of(KeyType.ED25519.number(), key);
      return verifier.verifies(id, key, message, signature);
    }

    Signed plusToS(BigInteger more) {
      byte[] s = bytes(number(Arrays.copyOfRange(signature, 32, 64)).add(more));
      return new Signed(key, message, ByteBuffer.wrap(signature.clone()).put(32, s).array());
    }

    Signed withLength(int length) {
      return new Signed(key, message, Arrays.copyOf(signature, length));
    }
  }

  /** A key A = aB, a commitment R = rB and a message, from a seed. */
  private static final class Draw {
    final SplittableRandom random;
    final byte[] secret;
    final byte[] nonce;
    final byte[] message;
    final BigInteger a;
    final BigInteger r;

    Draw(long seed) {
      random = new SplittableRandom(seed);
      secret = randomBytes(32);
      nonce = randomBytes(32);
      message = randomBytes(1 + random.nextInt(400));
      a = scalar(secret);
      r = scalar(nonce);
    }

    byte[] key() {
      return SigningKey.of(secret).publicKey();
    }

    byte[] commitment() {
      return SigningKey.of(nonce).publicKey();
    }

    Signed honest() {
      return signed(key(), a, commitment(), r);
    }

    /** Signs as in RFC 8032, 5.1.6, but with any encodings of A and R. */
    Signed signed(byte[] key, BigInteger ofKey, byte[] commitment, BigInteger ofCommitment) {
      BigInteger s = number(sha512(commitment, key, message)).multiply(ofKey).add(ofCommitment);
      return new Signed(
          key, message, ByteBuffer.allocate(64).put(commitment).put(bytes(s.mod(L))).array());
    }

    EdwardsPoint small() {
      return EdwardsPoint.small(1 + random.nextInt(7));
    }

    EdwardsPoint anySmall() {
      return EdwardsPoint.small(random.nextInt(8));
    }

    byte[] mixed(byte[] point) {
      return EdwardsPoint.decode(point).plus(small()).encode();
    }

    /** The six other encodings of points of small order: y + p, or a sign for x = 0. */
    byte[] notCanonical() {
      BigInteger[] encodings = {
        P,
        P.setBit(255),
        P.add(ONE),
        P.add(ONE).setBit(255),
        ONE.setBit(255),
        P.subtract(ONE).setBit(255)
      };
      return bytes(encodings[random.nextInt(encodings.length)]);
    }

    Signed flip(Function<Signed, byte[]> part) {
      Signed signed = honest();
      byte[] bytes = part.apply(signed);
      bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
      return signed;
    }

    BigInteger between(int from, int to) {
      return BigInteger.valueOf(random.nextInt(from, to));
    }

    private byte[] randomBytes(int length) {
      byte[] bytes = new byte[length];
      random.nextBytes(bytes);
      return bytes;
    }

    /** RFC 8032, 5.1.5. */
    private static BigInteger scalar(byte[] secret) {
      BigInteger half = number(Arrays.copyOf(sha512(secret), 32));
      return half.shiftRight(3).shiftLeft(3).clearBit(255).setBit(254);
    }

    private static byte[] sha512(byte[]... parts) {
      MessageDigest digest = ContentDigest.digest("SHA-512");
      Arrays.stream(parts).forEach(digest::update);
      return digest.digest();
    }
  }
}
