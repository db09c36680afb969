package io.tallystick.cards.scheme.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Damaged files lead to a result or to an error with a code, and reveal no card number. */
class FuzzTest {
  @Property(tries = 1_000, seed = "30", shrinking = ShrinkingMode.OFF)
  void damagedBytesAreRefusedByName(@ForAll long seed) throws IOException {
    Random random = new Random(seed);
    byte[] file = Samples.file("A", 1, records(random));
    byte[] damaged = damaged(file, random);
    try {
      Samples.firstPass(Samples.stream(damaged));
      assertThat(withDigestInLowerCase(damaged)).isEqualTo(text(file));
    } catch (TallystickException e) {
      assertThat(e.kind()).isEqualTo(ErrorKind.INVALID);
      assertThat(e.getMessage()).doesNotContain(Samples.CARD);
    }
    try {
      for (Judged judged : Samples.judged(damaged)) {
        assertThat(judged.toString()).doesNotContain(Samples.CARD);
      }
    } catch (TallystickException e) {
      // A second pass requires a first one; without it, a broken header violates an invariant.
      assertThat(e.code()).matches("invariant_broken|file_.*");
    }
  }

  /** This seed turns a letter of the digest into a capital. */
  @Example
  void aDigestInCapitalsIsTheSameDigest() throws IOException {
    Random random = new Random(-3_038_752);
    byte[] file = Samples.file("A", 1, records(random));
    byte[] changed = damaged(file, random);

    assertThat(changed).isNotEqualTo(file);
    assertThat(withDigestInLowerCase(changed)).isEqualTo(text(file));
    assertThat(Samples.firstPass(Samples.stream(changed)))
        .isEqualTo(Samples.firstPass(Samples.stream(file)));
  }

  /** The digest is the file's last field. */
  private static String withDigestInLowerCase(byte[] file) {
    String text = text(file);
    int digest = text.lastIndexOf('|') + 1;
    return text.substring(0, digest) + text.substring(digest).toLowerCase(Locale.ROOT);
  }

  /** One character for each byte, since a damaged file may not be UTF-8. */
  private static String text(byte[] file) {
    return new String(file, StandardCharsets.ISO_8859_1);
  }

  private static List<RecordDraft> records(Random random) {
    List<RecordDraft> records = new ArrayList<>();
    for (int number = random.nextInt(4); number >= 0; number--) {
      records.add(Samples.sale(number, Integer.toString(1 + random.nextInt(100_000))));
    }
    return records;
  }

  private static byte[] damaged(byte[] file, Random random) {
    byte[] damaged = file.clone();
    int at = random.nextInt(file.length);
    switch (random.nextInt(4)) {
      case 0 -> damaged[at] = (byte) random.nextInt(256);
      case 1 -> damaged[at] = '|';
      case 2 -> damaged = Arrays.copyOf(damaged, at);
      default -> {
        int length = random.nextInt(file.length - at);
        System.arraycopy(file, at, damaged, 0, length);
      }
    }
    // The last line feed is optional.
    return damaged.length == file.length - 1 ? file : damaged;
  }
}
