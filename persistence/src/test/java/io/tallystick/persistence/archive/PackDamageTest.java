package io.tallystick.persistence.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.Checksum;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Every changed, dropped or exchanged byte of an archive is found, and never read as data. */
class PackDamageTest {
  private static final FileAccess FILES = FileAccess.standard();

  private final TemporaryFolder temporary = new TemporaryFolder();
  private final Path root = temporary.path();

  @AfterEach
  void removeFolder() {
    temporary.close();
  }

  @Test
  void everyChangedByteAndEveryCutIsFoundAndItsPackNamed() throws IOException {
    try (SmallStore small = new SmallStore(root, FILES).grow(6, 1).pack()) {
      Path file = small.packFile(2);
      byte[] intact = Files.readAllBytes(file);
      for (int at = 0; at < intact.length; at++) {
        byte[] changed = intact.clone();
        changed[at] ^= (byte) (1 << at % 8);
        for (byte[] damaged : List.of(changed, Arrays.copyOf(intact, at))) {
          assertThatThrownBy(() -> Pack.whole(SmallStore.SETTINGS, 2, "second", damaged))
              .hasMessageStartingWith("The pack second is damaged");
        }
      }
    }
  }

  @Test
  void aMissingOrForeignPackIsFound() throws IOException {
    try (SmallStore small = new SmallStore(root, FILES).grow(20, 1).pack();
        SmallStore other = new SmallStore(root.resolve("other"), FILES).grow(20, 2).pack()) {
      Files.delete(small.packFile(2));
      assertThatThrownBy(() -> SmallStore.batchesIn(small.folder))
          .hasMessage("The pack " + small.packFile(2) + " is missing");
      Files.copy(small.packFile(3), small.packFile(2));
      assertThatThrownBy(() -> SmallStore.batchesIn(small.folder))
          .hasMessageEndingWith("it has the number 3");
      Files.copy(other.packFile(2), small.packFile(2), StandardCopyOption.REPLACE_EXISTING);
      assertThatThrownBy(() -> SmallStore.batchesIn(small.folder))
          .hasMessageEndingWith("it does not follow the previous pack");
    }
  }

  /**
   * Single blocks are read without the digest, and a head's checksum is repaired to get past it.
   */
  @Test
  void randomDamageIsRefusedOrHarmless() throws IOException {
    try (SmallStore small = new SmallStore(root, FILES).grow(2, 1).pack()) {
      Path file = small.packFile(1);
      byte[] intact = Files.readAllBytes(file);
      List<String> expected = entries(small);
      int headBytes = PackHead.bytes(SmallStore.SETTINGS);
      Random random = new Random(Long.getLong("pack.seed", 1));
      int refused = 0;
      for (int round = 0; round < 1_500; round++) {
        byte[] bytes = intact.clone();
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
          bytes[random.nextInt(bytes.length)] =
              (byte) (random.nextBoolean() ? -1 : random.nextInt());
        }
        LittleEndian.putInt(bytes, headBytes - 4, Checksum.crc32c(bytes, 0, headBytes - 4));
        Files.write(file, bytes);
        try {
          assertThat(entries(small)).as("round %d", round).isEqualTo(expected);
        } catch (TallystickException problem) {
          assertThat(problem.code()).isIn("pack_damaged", "archive_unavailable");
          refused++;
        }
      }
      assertThat(refused).isGreaterThan(750);
    }
  }

  private static List<String> entries(SmallStore small) {
    ArchivedEntries archive = new ArchivedEntries(small.folder, SmallStore.SETTINGS);
    long[] counts = small.writer.newest().orElseThrow().end().counts();
    List<String> all = new ArrayList<>();
    for (int family = 0; family < counts.length; family++) {
      int count = (int) counts[family];
      byte[] bytes = new byte[count * SmallStore.SETTINGS.families().get(family).recordBytes()];
      archive.read(family, 0, count, bytes, 0);
      all.add(HexFormat.of().formatHex(bytes));
    }
    return all;
  }
}
